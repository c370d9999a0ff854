import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.chat.Chat;
import parley.chat.ChatOptions;
import parley.chat.FileStore;
import parley.chat.NoStore;
import parley.chat.Node;
import parley.chat.RefusedException;
import parley.chat.Token;
import parley.chat.model.ErrorCode;
import parley.chat.model.ImportAccountBody;
import parley.chat.model.PollInput;
import parley.chat.model.PutRoomBody;
import parley.chat.model.RosterEntryInput;
import parley.chat.model.SendMessageBody;
import parley.chat.model.Sent;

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
  void aRoomTakesNamesAndRoles() {
    String key = "key:" + ada.name;
    List<String> names = Arrays.asList(ada.name);
    PutRoomBody body = new PutRoomBody("Yard", names, "open");
    Node.backend.putRoomAsync(key, body).join();
    body.setMembersWithRoles(Arrays.asList(new RosterEntryInput(bob.name, "admin")));
    body.setExactMembers(true);
    assertEquals(2, Node.backend.putRoomAsync(key, body).join().getMembers());
    CompletionException refusal =
        assertThrows(CompletionException.class, Node.backend.putRoomAsync(key, body, "*")::join);
    assertEquals(ErrorCode.CONFLICT, ((RefusedException) refusal.getCause()).getCode());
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

  @Test
  void theStoreHasAnEnqueuedMessageAndAVoteWithoutANetwork(@TempDir File folder) {
    String to = "@" + ada.name;
    SendMessageBody poll = text("Lunch?");
    poll.setPoll(new PollInput(Arrays.asList("pizza", "ramen")));
    ChatOptions offline = new ChatOptions(null, null, Node.noNetwork);
    try (Chat chat =
        Chat.connectAsync(Node.url, ada.name, new FileStore(folder), offline, device -> ada.token).join()) {
      chat.enqueueAsync(to, poll).join();
      chat.enqueueVoteAsync(to, 1, Arrays.asList(1L)).join();
    }
    try (Chat chat = Chat.connectAsync(Node.url, ada.name, new FileStore(folder), device -> ada.token).join()) {
      assertEquals(3, chat.enqueueAsync(to, text("after the vote")).join().doneAsync().join().getSeq());
      assertEquals(Arrays.asList(1L), chat.votesAsync(to, 1).join().getReactions().get(0).getChosen());
      assertEquals(Arrays.asList(1L, 0L), chat.voteAsync(to, 1, Arrays.asList(0L)).join().getCounts());
    }
  }

  @Test
  void aRefusedMessageIsRetriedAfterLaterOnes() {
    String to = "@late-" + bob.name;
    try (Chat chat = connect(ada)) {
      CompletableFuture<Long> refused = new CompletableFuture<>();
      chat.subscribe(
          chat.getUnsent(),
          all -> all.stream().filter(x -> x.getRefusal() != null).forEach(x -> refused.complete(x.getKey())));
      chat.enqueueAsync(to, text("first")).join();
      long key = refused.join();
      Node.backend.importAccountAsync(to, new ImportAccountBody()).join();
      assertEquals(1, chat.sendAsync(to, "second").join().getSeq());
      assertTrue(chat.retryAsync(key).join());
      assertFalse(chat.retryAsync(key).join());
      assertEquals(3, chat.sendAsync(to, "third").join().getSeq());
    }
  }

  @Test
  void theSignaturesOfEarlierReleasesRemain() {
    Sent sent = new Sent("room", 1, 2, null, null); // Release 0.4.0 has added `rewritten`.
    assertEquals(new Sent("room", 3, 2, null, null, null), sent.copy("room", 3, 2, null, null));
  }

  private static SendMessageBody text(String text) {
    SendMessageBody body = new SendMessageBody();
    body.setText(text);
    return body;
  }

  private static Chat connect(Node.User user) {
    return Chat.connectAsync(Node.url, user.name, new NoStore(), device -> user.token).join();
  }
}
