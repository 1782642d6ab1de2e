package io.orcastrike.nativetls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.nativetls.TlsServer.Line;
import io.orcastrike.testkit.FakeIteration;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConnectionsTest extends BothProviders {
  private static final String UNTIL_CLOSED = "HTTP/1.0 200 OK\r\n\r\n";

  private final AtomicLong newestSession = new AtomicLong();

  @Test
  void usersResumeOnlyTheirOwnSessionsUnlessShared() throws Exception {
    try (TlsServer server = server(this::tellHandshake)) {
      List<String> own = handshakes(client(server), 12);
      assertThat(own.subList(0, 12)).containsOnly("full");
      assertThat(own.subList(12, 24)).containsOnly("resumed");

      assertThat(handshakes(client(server).sharedTlsSessions(), 2))
          .containsExactly("full", "resumed", "resumed", "resumed");
    }
  }

  @Test
  void echoesLargeBodiesOnOneConnection() throws Exception {
    int[] sizes = {1, 4_096, 16_384, 16_385, 1_000_000, 7};
    TlsServer.Script echo =
        line -> {
          for (int size : sizes) {
            line.head();
            line.answer(new String(line.tls().getInputStream().readNBytes(size), ISO_8859_1));
          }
        };
    try (TlsServer server = server(echo);
        Http http = client(server).open();
        FakeIteration it = new FakeIteration()) {
      for (int size : sizes) {
        byte[] body = new byte[size];
        new Random(size).nextBytes(body);
        assertThat(http.user(it).step("echo").body(body, "image/png").post("/").body())
            .isEqualTo(body);
      }
      assertThat(it.steps()).containsOnlyOnce("echo > TLS");
    }
  }

  /** For TLS 1.3 that is a key update, and for 1.2 a renegotiation. */
  @Test
  void continuesAfterServerChangesKeys() throws Exception {
    TlsServer.Script rekey =
        line -> {
          line.head();
          changeKeys(line.tls());
          line.answer("first");
          line.greet();
        };
    try (TlsServer server = server(rekey);
        Http http = client(server).open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/").text()).isEqualTo("first");
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");
    }
  }

  @Test
  void onlyJdkAcceptsSecondRenegotiation() throws Exception {
    protocol = "TLSv1.2"; // TLS 1.3 has no renegotiation
    TlsServer.Script twice =
        line -> {
          line.head();
          changeKeys(line.tls());
          changeKeys(line.tls());
          line.answer("hello");
        };
    try (TlsServer server = server(twice)) {
      if (provider.equals("JDK")) {
        assertThat(get(client(server))).isEqualTo("hello");
      } else {
        assertThatThrownBy(() -> get(client(server)))
            .hasMessageContaining("one renegotiation per connection");
      }
    }
  }

  /** Apache and IIS ask in this way if only some paths need a certificate. */
  @Test
  void presentsLargeClientCertificateInRenegotiation() throws Exception {
    protocol = "TLSv1.2"; // TLS 1.3 has no renegotiation
    TlsServer.Script ask =
        line -> {
          line.head();
          line.tls().getSession().invalidate();
          line.tls().setNeedClientAuth(true);
          changeKeys(line.tls());
          line.answer(line.tls().getSession().getPeerPrincipal().getName());
        };
    Path pem = TlsServer.file("client-large.pem");
    try (TlsServer server = server(ask)) {
      assertThat(get(client(server).clientCertificate(pem, pem))).isEqualTo("CN=client-large");
    }
  }

  @Test
  void acceptsEndOfBodyWithOrWithoutCloseNotify() throws Exception {
    assertThat(getEnding(UNTIL_CLOSED + "all", line -> line.tls().close())).isEqualTo("all");
    assertThat(getEnding(UNTIL_CLOSED + "all", line -> line.tcp().close())).isEqualTo("all");
  }

  @Test
  void rejectsTruncatedOrForgedBody() {
    String part = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nsome";
    assertThatThrownBy(() -> getEnding(part, line -> line.tls().close()))
        .isInstanceOf(EOFException.class);
    assertThatThrownBy(() -> getEnding(part, line -> line.tcp().close()))
        .isInstanceOf(EOFException.class);
    assertThatThrownBy(() -> getEnding(UNTIL_CLOSED, line -> sendRecord(line, 20)))
        .hasMessageContaining("connection closed within a TLS record");
    assertThatThrownBy(() -> getEnding(UNTIL_CLOSED, line -> sendRecord(line, 40)))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void replacesConnectionThatServerHasClosed() throws Exception {
    TlsServer.Script once =
        line -> {
          line.head();
          line.answer("hello");
        };
    try (TlsServer server = server(once);
        Http http = client(server).open();
        FakeIteration it = new FakeIteration()) {
      for (int i = 0; i < 3; i++) {
        assertThat(http.user(it).get("/").text()).isEqualTo("hello");
      }
    }
  }

  @Test
  void sendsCloseNotifyWhenUserEnds() throws Exception {
    CompletableFuture<byte[]> last = new CompletableFuture<>();
    TlsServer.Script script =
        line -> {
          line.head();
          line.answer("hello");
          last.complete(line.tcp().getInputStream().readAllBytes());
        };
    try (TlsServer server = server(script)) {
      get(client(server));

      assertThat(last.get()).isNotEmpty();
    }
  }

  @Test
  void failsHandshakeWithServerThatHangsUpOrIsPlain() throws Exception {
    for (String answer : List.of("", "HTTP/1.1 400 Bad Request\r\n\r\n")) {
      TlsServer.Script plain =
          line -> {
            line.tcp().getOutputStream().write(answer.getBytes(ISO_8859_1));
            line.tcp().shutdownOutput();
            ignore(line);
          };
      try (TlsServer server = server(plain)) {
        assertThatThrownBy(() -> get(client(server)))
            .isInstanceOf(SSLException.class)
            .hasMessageStartingWith("TLS handshake with localhost");
      }
    }
  }

  @Test
  void namesAlertOfServer() throws Exception {
    TlsServer.Script refuse =
        line -> {
          line.tcp().getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, 40});
          ignore(line);
        };
    try (TlsServer server = server(refuse)) {
      assertThatThrownBy(() -> get(client(server)))
          .hasMessageContaining("Received fatal alert: handshake_failure")
          .hasMessageNotContaining("0x");
    }
  }

  @Test
  void timesOutInHandshakeAndResponse() throws Exception {
    Duration brief = Duration.ofMillis(50);
    try (TlsServer silent = server(ConnectionsTest::ignore);
        TlsServer slow = server(line -> line.tls().getInputStream().readAllBytes())) {
      assertThatThrownBy(() -> get(client(silent).tlsTimeout(brief)))
          .hasMessageContainingAll("TLS handshake with", "timed out after 50 ms");
      assertThatThrownBy(() -> get(client(slow).firstByteTimeout(brief)))
          .hasMessageContainingAll("waiting for the first byte", "timed out after 50 ms");
    }
  }

  @Test
  void endsWhenInterrupted() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    TlsServer.Script answerOnce =
        line -> {
          line.head();
          line.answer("hello");
          line.head();
          asked.countDown();
          ignore(line);
        };
    try (TlsServer server = server(answerOnce);
        Http http = client(server).open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).get("/");
      FutureTask<?> call = new FutureTask<>(() -> http.user(it).get("/"));
      Thread user = Thread.ofVirtual().start(call);
      asked.await();
      user.interrupt();

      assertThatThrownBy(call::get).hasMessageContaining("interrupted");
    }
  }

  @Test
  void tunnelsThroughProxy() throws Exception {
    try (TlsServer server = server(Line::greet);
        TlsServer proxy = server(line -> tunnel(line.tcp(), server.port()))) {
      HttpBuilder client = client("127.0.0.1", 1).trust(TlsServer.file("root.pem"));

      assertThat(get(client.proxy("http://127.0.0.1:" + proxy.port()))).isEqualTo("hello");
    }
  }

  /**
   * The server responds only when all users wait, so a user that pins its carrier stops the test.
   */
  @Test
  @Tag("machine")
  void manyUsersWaitForSlowServerAtOnce() throws Exception {
    int users = 500;
    CountDownLatch connected = new CountDownLatch(users);
    CountDownLatch asked = new CountDownLatch(users);
    TlsServer.Script slow =
        line -> {
          connected.countDown();
          connected.await();
          line.head();
          asked.countDown();
          asked.await();
          line.answer("hello");
        };
    Duration patient = Duration.ofSeconds(100);
    try (TlsServer server = server(slow);
        Http http =
            client(server)
                .connectTimeout(patient)
                .tlsTimeout(patient)
                .firstByteTimeout(patient)
                .open();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<String> user =
          () -> {
            try (FakeIteration it = new FakeIteration()) {
              return http.user(it).get("/").text();
            } finally {
              // Otherwise the others would hide this user's failure behind their timeouts.
              connected.countDown();
              asked.countDown();
            }
          };
      for (Future<String> answer : threads.invokeAll(Collections.nCopies(users, user))) {
        assertThat(answer.get()).isEqualTo("hello");
      }
    }
  }

  private String getEnding(String response, TlsServer.Script end) throws Exception {
    TlsServer.Script script =
        line -> {
          line.head();
          line.send(response);
          end.run(line);
        };
    try (TlsServer server = server(script)) {
      return get(client(server));
    }
  }

  /** Like real servers, finishes a renegotiation before it answers. Only a read drives it. */
  private void changeKeys(SSLSocket tls) throws IOException {
    AtomicBoolean done = new AtomicBoolean();
    tls.addHandshakeCompletedListener(_ -> done.set(true));
    tls.startHandshake();
    tls.setSoTimeout(10);
    while (protocol.equals("TLSv1.2") && !done.get()) {
      try {
        tls.getInputStream().read();
      } catch (SocketTimeoutException _) {
        // look again
      }
    }
    tls.setSoTimeout(0);
  }

  /** Announces a record of 40 bytes, sends some zeros, and hangs up. */
  private static void sendRecord(Line line, int zeros) throws IOException {
    line.tcp().getOutputStream().write(new byte[] {23, 3, 3, 0, 40});
    line.tcp().getOutputStream().write(new byte[zeros]);
    line.tcp().close();
  }

  private static void ignore(Line line) throws IOException {
    line.tcp().getInputStream().readAllBytes();
  }

  private static void tunnel(Socket client, int port) throws Exception {
    TlsServer.head(client.getInputStream());
    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
    try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> target.getInputStream().transferTo(client.getOutputStream())));
      client.getInputStream().transferTo(target.getOutputStream());
    }
  }

  /** Lets users take turns, twice, with a new connection each time. */
  private static List<String> handshakes(HttpBuilder client, int count) throws Exception {
    List<FakeIteration> users = new ArrayList<>();
    List<String> seen = new ArrayList<>();
    try (Http http = client.open()) {
      for (int i = 0; i < 2 * count; i++) {
        if (i < count) {
          users.add(new FakeIteration());
        }
        seen.add(http.user(users.get(i % count)).get("/").text());
      }
    } finally {
      users.forEach(FakeIteration::close);
    }
    return seen;
  }

  /** A resumed session keeps its creation time. */
  private void tellHandshake(Line line) throws IOException {
    line.head();
    long created = line.tls().getSession().getCreationTime();
    long before = newestSession.getAndAccumulate(created, Math::max);
    while (System.currentTimeMillis() <= created) {
      Thread.onSpinWait(); // the next new session must have a later time
    }
    line.send(UNTIL_CLOSED + (created > before ? "full" : "resumed"));
  }
}
