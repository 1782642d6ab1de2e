package io.orcastrike.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the error messages for failed connections. */
@Timeout(60)
@Tag("slow")
class RedisErrorsTest {

  private static IOException failure(RedisAddress address) {
    return failure(address, RedisTimeouts.DEFAULT);
  }

  private static IOException failure(RedisAddress address, RedisTimeouts timing) {
    IOException failure =
        catchThrowableOfType(
            IOException.class, () -> RedisTransport.connect(address, timing).close());
    assertThat(failure).as("connected to %s", address).isNotNull();
    StringWriter all = new StringWriter();
    failure.printStackTrace(new PrintWriter(all));
    assertThat(all.toString()).doesNotContain("s3cret");
    return failure;
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    int port = FreePort.find();
    assertThat(failure(RedisAddress.of("redis://127.0.0.1:" + port)))
        .hasMessageContaining("Redis at 127.0.0.1:" + port + " cannot be reached")
        .hasMessageContaining("is it running?")
        .hasMessageNotContaining("--");
  }

  @Test
  void reportsUnknownHost() {
    assertThat(failure(RedisAddress.of("redis://nowhere.invalid")))
        .hasMessageContaining("Redis at nowhere.invalid:6379 cannot be reached")
        .hasMessageContaining("unknown host");
  }

  @Test
  void blamesTlsIfSocketBreaksDuringHandshake() {
    SSLException failure = new SSLException("handshake ended", new SocketException("Broken pipe"));

    assertThat(new RedisReplies("Redis").explain(failure))
        .hasMessageContainingAll("TLS failed: handshake ended", "check that it uses TLS");
  }

  @Test
  void namesExceptionThatHasNoMessage() {
    assertThat(new RedisReplies("Redis").explain(new ClosedChannelException()))
        .hasMessage("Redis failed: java.nio.channels.ClosedChannelException");
  }

  @Test
  void reportsWrongPassword() {
    try (RedisServer server = RedisServer.start("--requirepass", "right")) {
      RedisAddress wrong = RedisAddress.of("redis://:s3cret@" + server.hostAndPort());
      assertThat(failure(wrong))
          .hasMessageContaining(server.hostAndPort() + " rejected the user name or password");
      assertThat(failure(server.address()))
          .hasMessageContaining(server.hostAndPort() + " requires a password");
    }
  }

  @Test
  void connectsUpToThreeTimesIfLettuceLosesTheReason() throws Exception {
    String lost = "RedisHandshakeHandler not registered";

    assertThat(failureOfAttempts(lost, lost, "WRONGPASS")).hasMessageContaining("password");
    assertThat(failureOfAttempts(lost, lost, lost, "WRONGPASS")).hasMessageContaining("closed");
    assertThat(failureOfAttempts("Connection reset", "WRONGPASS")).hasMessageContaining("closed");
  }

  /** Uses reflection, because the method's return type is relocated in the jar. */
  private static Throwable failureOfAttempts(String... reasons) throws NoSuchMethodException {
    Iterator<CompletableFuture<Object>> attempts =
        Stream.of(reasons)
            .map(reason -> new IllegalStateException("failed", new Exception(reason)))
            .map(CompletableFuture::failedFuture)
            .iterator();
    Supplier<?> connect = attempts::next;
    Method await =
        RedisReplies.class.getDeclaredMethod("awaitConnection", Supplier.class, Duration.class);
    return catchThrowableOfType(
            InvocationTargetException.class,
            () -> await.invoke(new RedisReplies("Redis"), connect, Duration.ofSeconds(30)))
        .getCause();
  }

  @Test
  void callsPasswordSupplierOnEachConnect() throws Exception {
    try (RedisServer server = RedisServer.start("--requirepass", "s3cret")) {
      String[] password = {"s3cret-old"};
      RedisAddress address = server.address().as("", () -> password[0]);
      failure(address);
      password[0] = "s3cret";
      RedisTransport.connect(address).close();
    }
  }

  @Test
  void acceptsUnneededPassword() throws Exception {
    try (RedisServer server = RedisServer.start()) {
      RedisTransport.connect(RedisAddress.of("redis://:s3cret@" + server.hostAndPort())).close();
    }
  }

  @Test
  void reportsTimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      assertThat(
              failure(
                  RedisAddress.of("redis://127.0.0.1:" + silent.getLocalPort()), Messages.QUICK))
          .hasMessageContaining("timed out");
    }
  }

  @Test
  void readsReplyThatArrivedDuringPauseOfJvm() throws Exception {
    CompletableFuture<String> reply =
        new CompletableFuture<>() {
          @Override
          public String get(long timeout, TimeUnit unit) throws TimeoutException {
            if (complete("PONG")) { // after a pause, the timer can fire before the reply is read
              throw new TimeoutException();
            }
            return join();
          }
        };
    assertThat(new RedisReplies("Redis").await(reply, Duration.ofSeconds(2))).isEqualTo("PONG");
  }

  @Test
  void reportsCloseBeforeHandshake() {
    RedisReplies answers = new RedisReplies("Redis at there");
    for (String text :
        new String[] {
          "Connection closed prematurely",
          "Connection reset by peer",
          "RedisHandshakeHandler not registered"
        }) {
      assertThat(answers.explain(new IllegalStateException(text)))
          .hasMessage(
              "Redis at there closed the connection; does it require TLS (rediss://) or a client"
                  + " certificate?");
    }
  }

  @Test
  void reportsImmediateClose() throws Exception {
    try (ServerSocket rude = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread ends = Thread.startVirtualThread(() -> endAll(rude));
      for (int i = 0; i < 20; i++) {
        assertThat(failure(RedisAddress.of("redis://127.0.0.1:" + rude.getLocalPort())))
            .hasMessageContaining(
                "closed the connection; does it require TLS (rediss://) or a client certificate?");
      }
      rude.close();
      ends.join();
    }
  }

  /** Resets every connection as soon as it is there. */
  private static void endAll(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        connection.setSoLinger(true, 0);
      } catch (IOException _) {
        // The test has ended.
      }
    }
  }

  @Test
  void reportsTlsToPlainServer() {
    try (RedisServer server = RedisServer.start()) {
      assertThat(failure(RedisAddress.of("rediss://" + server.hostAndPort()), Messages.QUICK))
          .hasMessageContaining("TLS");
    }
  }

  @Test
  void reportsMissingCertificateFile() {
    assertThat(failure(RedisAddress.of("rediss://127.0.0.1").trusting(Path.of("no-such-file.pem"))))
        .hasMessageContaining("no-such-file.pem");
  }

  @Test
  void rejectsReplica() {
    try (RedisServer master = RedisServer.start();
        RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", "" + master.port())) {
      assertThat(failure(replica.address()))
          .hasMessageContaining(replica.hostAndPort() + " is a replica");
      assertThat(failure(RedisAddress.of("redis-cluster://" + replica.hostAndPort())))
          .hasMessageContaining("is a replica");
    }
  }

  @Test
  void reportsThatSentinelRefusesLogin() {
    try (RedisServer sentinel = RedisServer.start("--sentinel", "--requirepass", "right")) {
      RedisAddress address =
          RedisAddress.of("redis-sentinel://" + sentinel.hostAndPort() + "#main");
      String place = "the sentinel at " + sentinel.hostAndPort();

      assertThat(failure(address)).hasMessage(place + " requires a password, but none was given");
      assertThat(failure(address.as("", () -> "s3cret")))
          .hasMessage(place + " rejected the user name or password");
    }
  }

  @Test
  void reportsUnreachableSentinels() throws Exception {
    int port = FreePort.find();
    assertThat(failure(RedisAddress.of("redis-sentinel://127.0.0.1:" + port + "#main")))
        .hasMessageContaining("the sentinel at 127.0.0.1:" + port);
  }
}
