import java.io.File;
import parley.chat.Chat;
import parley.chat.FileStore;
import parley.chat.Password;

/** Sends a message as ada, and prints its seq. packed_libraries.sh runs it. */
public class Send {
  public static void main(String[] args) {
    FileStore store = new FileStore(new File("store"));
    try (Chat chat =
        Chat.connectAsync(args[0], "ada", store, device -> new Password("correct horse")).join()) {
      System.out.println(chat.sendAsync("@ada", "from Java").join().getSeq());
    }
  }
}
