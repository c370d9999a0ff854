import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.robolectric.RobolectricTestRunner;
import org.robolectric.annotation.Config;
import parley.chat.Chat;
import parley.chat.FileStore;
import parley.chat.SqliteStore;
import parley.chat.Store;
import parley.chat.Token;
import parley.chat.model.ContentMessage;
import parley.chat.model.ShortToken;
import parley.chat.testing.DevNode;

@RunWith(RobolectricTestRunner.class)
@Config(sdk = 26, manifest = Config.NONE)
public class SqliteStoreTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Store store() {
    return new SqliteStore(folder.getRoot());
  }

  private Path file(String name) {
    return folder.getRoot().toPath().resolve(name);
  }

  private Map<String, String> read() throws IOException {
    try (Store store = store()) {
      return store.open();
    }
  }

  private void write(Map<String, String> changes) throws IOException {
    try (Store store = store()) {
      store.open();
      store.write(changes);
    }
  }

  @Test
  public void rowsStayEvenIfNoCursorHoldsThem() throws IOException {
    Map<String, String> rows = Map.of("short", "\u00e9\ud83d\ude00", "long", "\u20ac".repeat(3_000_000));
    write(rows);
    assertEquals(rows, read());
  }

  @Test
  public void aFailedWriteChangesNothing() throws IOException {
    Map<String, String> changes = new LinkedHashMap<>(Map.of("a", "1"));
    @SuppressWarnings("unchecked")
    Map<String, Object> untyped = (Map<String, Object>) (Map<String, ?>) changes;
    untyped.put("b", 2);
    assertThrows(ClassCastException.class, () -> write(changes));
    assertEquals(Map.of(), read());
  }

  @Test
  public void aDeletedTextLeavesTheFiles() throws IOException {
    write(Map.of("a", "needle".repeat(5000), "b", "stays"));
    write(Collections.singletonMap("a", null));
    for (File file : folder.getRoot().listFiles()) {
      assertFalse(Files.readString(file.toPath(), ISO_8859_1).contains("needle"));
    }
    assertEquals(Map.of("b", "stays"), read());
  }

  @Test
  public void aDamagedDatabaseIsReportedAndKept() throws IOException {
    String damage = "damage".repeat(2000);
    Files.writeString(file("store.db"), damage);
    assertThrows(RuntimeException.class, this::read);
    assertEquals(damage, Files.readString(file("store.db")));
  }

  @Test
  public void aSecondStoreCannotOpenTheFolder() throws IOException {
    try (Store first = store()) {
      first.open();
      assertThrows(IOException.class, this::read);
      assertThrows(IOException.class, new FileStore(folder.getRoot())::open);
    }
  }

  @Test
  public void itTakesOverAFileStoreOfTheLastRelease() throws IOException {
    Path released = Path.of(System.getProperty("released"), "journal");
    File other = folder.newFolder();
    Files.copy(released, other.toPath().resolve("journal"));
    Files.copy(released, file("journal"));
    try (Store old = new FileStore(other)) {
      Map<String, String> rows = old.open();
      assertEquals(rows, read());
      assertFalse(Files.exists(file("journal")));
      assertEquals(rows, read());
    }
  }

  @Test
  public void aChatShowsItsHistoryOffline() throws Exception {
    DevNode node = new DevNode.Builder().users("ada").start();
    ShortToken token = node.token("ada");
    try (node; Chat chat = connect(node, token)) {
      chat.sendAsync("@" + chat.getUser(), "kept").join();
      assertEquals("kept", firstText(chat));
    }
    try (Chat chat = connect(node, token)) {
      assertEquals("kept", firstText(chat));
    }
  }

  private Chat connect(DevNode node, ShortToken token) {
    return Chat.connectAsync(node.getUrl(), token.getName(), store(), device -> new Token(token.getToken())).join();
  }

  private static String firstText(Chat chat) throws Exception {
    CompletableFuture<String> text = new CompletableFuture<>();
    chat.subscribe(chat.view("@" + chat.getUser()), all -> text.complete(((ContentMessage) all.get(0)).getText()));
    return text.get(120, TimeUnit.SECONDS);
  }
}
