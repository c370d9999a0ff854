import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.chat.model.MessageCreatedEvent;
import parley.chat.model.SendMessageBody;
import parley.chat.model.WebhookEvent;
import parley.chat.testing.DevNode;

/** The example of docs/build/testing.md. */
class JavaFixtureTest {
  @AutoClose
  DevNode parley = new DevNode.Builder().setup("../../../tests/web/parley-setup.toml").room("order-17", "ada", "bob").start();

  @Test
  void aQuestionReachesTheShop() {
    SendMessageBody body = new SendMessageBody();
    body.setText("Is it sold?");
    parley.device("ada").sendMessageAsync(parley.roomId("order-17"), body).join();
    WebhookEvent event = parley.waitForEvent("message.created", "ada", "order-17");
    assertEquals("Is it sold?", ((MessageCreatedEvent) event).getData().getText());
  }
}
