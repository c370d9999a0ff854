import java.io.File;
import java.util.concurrent.CompletableFuture;
import parley.chat.Chat;
import parley.chat.FileStore;
import parley.chat.Password;
import parley.chat.Window;
import parley.chat.WindowRow;
import parley.chat.model.ContentMessage;

/** Sends its second argument to ada's own chat, if it has one. Prints the first message of history. */
public class Notes {
  public static void main(String[] args) {
    FileStore store = new FileStore(new File("store"));
    try (Chat chat = Chat.connectAsync(args[0], "ada", store, device -> new Password("correct horse")).join();
        Window window = chat.window("@ada")) {
      if (args.length > 1) {
        chat.sendAsync("@ada", args[1]).join();
      }
      CompletableFuture<String> text = new CompletableFuture<>();
      chat.subscribe(window.getStates(), state -> {
        for (WindowRow row : state.getRows()) {
          if (row.getMessage().getOrdinal() > 0) {
            text.complete(((ContentMessage) row.getMessage()).getText());
          }
        }
      });
      System.out.println(text.join());
    }
  }
}
