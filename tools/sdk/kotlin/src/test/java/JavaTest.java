import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.chat.Chat;
import parley.chat.FileStore;
import parley.chat.NoStore;
import parley.chat.Node;
import parley.chat.RefusedException;
import parley.chat.Token;
import parley.chat.model.ErrorCode;
import parley.chat.model.SendMessageBody;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JavaTest {
  private final Node.User ada = Node.user();
  private final Node.User bob = Node.user();
  private final BlockingQueue<String> texts = new LinkedBlockingQueue<>();

  @Test
  void theExampleWritesAndReads(@TempDir File folder) throws InterruptedException {
    String url = Node.url;
    String user = ada.name;
    Token token = ada.token;
    // README
    Chat chat = Chat.connectAsync(url, user, new FileStore(folder), device -> token).join();
    chat.onMessage(message -> texts.add(message.getText()));
    long seq = chat.sendAsync("@" + user, "A note to myself").join().getSeq();
    // The node's answer shows that the device is logged in.
    SendMessageBody body = new SendMessageBody();
    body.setText("Paid");
    Node.backend.sendMessageAsync("@" + user, body).join();
    assertEquals("Paid", texts.take());
    assertEquals(1, seq);
    chat.close();
  }

  @Test
  void sendsKeepTheOrderOfTheirCalls() throws InterruptedException {
    try (Chat writer = connect(ada);
        Chat reader = connect(bob)) {
      reader.awaitOnlineAsync().join();
      reader.onMessage(message -> texts.add(message.getText()));
      for (int i = 0; i < 100; ++i) {
        writer.sendAsync("@" + bob.name, "" + i);
      }
      for (int i = 0; i < 100; ++i) {
        assertEquals("" + i, texts.take());
      }
      writer.growAsync("@" + bob.name, Arrays.asList("Let me ", "think").iterator()).join();
      assertEquals("Let me think", texts.take());
    }
  }

  @Test
  void aRefusalIsTypedAndClosingEndsTheListener() {
    Chat chat = connect(ada);
    CompletableFuture<?> listening = chat.onMessage(message -> {});
    Throwable cause =
        assertThrows(CompletionException.class, chat.sendAsync("@nobody-here", "hi")::join).getCause();
    assertEquals(ErrorCode.UNKNOWN_USER, ((RefusedException) cause).getCode());
    chat.close();
    listening.join();
  }

  private static Chat connect(Node.User user) {
    return Chat.connectAsync(Node.url, user.name, new NoStore(), device -> user.token).join();
  }
}
