import com.eatthepath.pushy.apns.auth.ApnsVerificationKey;
import com.eatthepath.pushy.apns.server.MockApnsServer;
import com.eatthepath.pushy.apns.server.MockApnsServerBuilder;
import com.eatthepath.pushy.apns.server.MockApnsServerListener;
import com.eatthepath.pushy.apns.server.RejectionReason;
import com.eatthepath.pushy.apns.server.ValidatingPushNotificationHandlerFactory;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.File;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Set;

/**
 * Runs Pushy's validating mock of APNs on loopback until its input ends. Prints the port, and then
 * a line for each request: Pushy's verdict, the path and the payload.
 *
 * <p>Arguments: the folder of keys, the key id, the team, the topic, a token, a VoIP token, and a
 * token whose app was removed.
 */
public final class PushyServer implements MockApnsServerListener {
  public static void main(String[] args) throws Exception {
    var folder = new File(args[0]);
    var key =
        ApnsVerificationKey.loadFromPkcs8File(new File(folder, "apple.pub"), args[2], args[1]);
    var tokens = Map.of(args[3], Set.of(args[4], args[6]), args[3] + ".voip", Set.of(args[5]));
    var rules = new ValidatingPushNotificationHandlerFactory(
        tokens, Map.of(args[6], Instant.now()), Map.of(args[1], key), Map.of(key, tokens.keySet()));
    var server = new MockApnsServerBuilder()
        .setServerCredentials(new File(folder, "tls.pem"), new File(folder, "tls.key"), null)
        .setUseAlpn(true)
        .setHandlerFactory(session -> {
          var handler = rules.buildHandler(session);
          return (headers, payload) -> handler.handlePushNotification(withDer(headers), payload);
        })
        .setListener(new PushyServer())
        .build();
    System.out.println(listenOnLoopback(server));
    System.in.readAllBytes();
    System.exit(0);
  }

  /**
   * RFC 7518 has the two numbers of a signature side by side. Pushy verifies only their DER form,
   * and answers 500 to the other.
   */
  private static Http2Headers withDer(Http2Headers headers) {
    var jwt = headers.get("authorization").toString();
    var end = jwt.lastIndexOf('.') + 1;
    var numbers = Base64.getUrlDecoder().decode(jwt.substring(end));
    var r = new BigInteger(1, numbers, 0, 32).toByteArray();
    var s = new BigInteger(1, numbers, 32, 32).toByteArray();
    var der = ByteBuffer.allocate(6 + r.length + s.length);
    der.put(new byte[] {0x30, (byte) (der.capacity() - 2), 2, (byte) r.length}).put(r);
    der.put(new byte[] {2, (byte) s.length}).put(s);
    var signature = Base64.getUrlEncoder().withoutPadding().encodeToString(der.array());
    return headers.set("authorization", jwt.substring(0, end) + signature);
  }

  /** The server's own `start` listens on all interfaces. */
  private static int listenOnLoopback(MockApnsServer server) throws Exception {
    var field = MockApnsServer.class.getSuperclass().getDeclaredField("bootstrap");
    field.setAccessible(true);
    var channel = ((ServerBootstrap) field.get(server)).bind("127.0.0.1", 0).sync().channel();
    return ((InetSocketAddress) channel.localAddress()).getPort();
  }

  @Override
  public void handlePushNotificationAccepted(Http2Headers headers, ByteBuf payload) {
    print("ACCEPTED", headers, payload);
  }

  @Override
  public void handlePushNotificationRejected(
      Http2Headers headers, ByteBuf payload, RejectionReason reason, Instant expired) {
    print(reason.name(), headers, payload);
  }

  private static void print(String verdict, Http2Headers headers, ByteBuf payload) {
    var text = payload == null ? "{}" : payload.toString(StandardCharsets.UTF_8);
    System.out.println(verdict + " " + headers.path() + " " + text);
  }
}
