package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.ClosingServer.Setup;
import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds both protocols to the laws of resending, against a server's own log. The pauses are real,
 * since idle time is the subject.
 */
@Tag("machine")
@Timeout(180)
class Http2AndHttp1ResendTest {
  private static final int DRAWS = 96;
  private static final int DRAWS_AT_ONCE = 24;
  private static final int REQUESTS = 8;

  private static SSLContext tls;

  /** A law for the server and the calls that a seed draws. */
  private interface Law {
    void check(Random random, Setup setup, ClosingServer server, Http http) throws Exception;
  }

  @BeforeAll
  static void makeCertificate(@TempDir Path folder) throws Exception {
    tls = new Certificates(folder, "dns:localhost").context();
  }

  @Test
  void neverHandlesAWriteTwiceAndFailsEachThatWasDropped() throws Exception {
    forEachDraw(
        (random, setup, server, http) -> {
          for (int id = 0; id < REQUESTS; id++) {
            String method = oneOf(random, "POST", "POST", "PATCH", "PUT");
            boolean crashes = random.nextInt(3) == 0;
            String body = id + (crashes ? " crash " + oneOf(random, 0, 1, 5, 30, 300, 2000) : "");
            boolean succeeded = succeeds(http, method, body);

            int times = Collections.frequency(server.handled, body);
            assertThat(times).as(body).isBetween(succeeded ? 1 : 0, method.equals("PUT") ? 2 : 1);
            assertThat(succeeded && crashes).as("success of " + body).isFalse();
            Thread.sleep(pause(random, setup));
          }
        });
  }

  @Test
  void failsNoRequestOnceTheIdleTimeoutIsKnown() throws Exception {
    forEachDraw(
        (random, setup, server, http) -> {
          boolean isKnown = setup.announces();
          for (int id = 0; id < REQUESTS; id++) {
            String method = oneOf(random, "POST", "POST", "PATCH", "PUT");
            boolean succeeded = succeeds(http, method, "" + id);

            assertThat(succeeded || !(isKnown || method.equals("PUT")))
                .as("request " + id)
                .isTrue();
            assertThat(Collections.frequency(server.handled, "" + id)).isEqualTo(succeeded ? 1 : 0);
            isKnown |= server.connections.get() > 1 || !succeeded;
            Thread.sleep(pause(random, setup));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namesTheIdleTimeOfAWriteThatMeetsACloseAndAvoidsTheNext(boolean isHttp2) throws Exception {
    try (ClosingServer server =
            new ClosingServer(new Setup(isHttp2, false, 1000, false, 200), tls);
        Http http = server.client().sharedConnections(1).open()) {
      send(http, "POST", "first");
      Thread.sleep(1100);
      assertThatThrownBy(() -> send(http, "POST", "crossing"))
          .isInstanceOf(IOException.class)
          .hasMessageFindingMatch("; the connection had been idle for 1\\.\\d+ s");

      send(http, "POST", "second");
      Thread.sleep(1100);
      send(http, "POST", "third");
      assertThat(server.handled).containsExactly("first", "second", "third");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givesUpOnlyAConnectionThatIsNearItsEndAndOnlyForAWrite(boolean isHttp2) throws Exception {
    try (ClosingServer server = new ClosingServer(new Setup(isHttp2, false, 1500, false, 0), tls);
        Http http = server.client().sharedConnections(1).open()) {
      send(http, "POST", "first");
      Thread.sleep(2500); // a client that learns this pause instead of the timeout fails below
      send(http, "POST", "learns");
      Thread.sleep(900);
      send(http, "POST", "early enough");
      Thread.sleep(1300);
      send(http, "PUT", "can be sent again");
      assertThat(server.connections).hasValue(2);

      Thread.sleep(1300);
      send(http, "POST", "too late");
      assertThat(server.connections).hasValue(3);
    }
  }

  /** The users are short-lived, as those of an arrival rate are. */
  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.1 0", "HTTP/1.1 600", "HTTP/2 0", "HTTP/2 600"})
  void reusesConnectionsAgainAfterARestart(String protocolAndIdleMillis) throws Exception {
    String[] given = protocolAndIdleMillis.split(" ", -1);
    Setup setup = new Setup(given[0].equals("HTTP/2"), false, Integer.parseInt(given[1]), false, 0);
    try (ClosingServer server = new ClosingServer(setup, tls);
        Http http = server.client().connectionsPerUser(1).open()) {
      List<Integer> connectionsOfUsers = new ArrayList<>();
      for (int user = 0; user < 40; user++) {
        int before = server.connections.get();
        try (FakeIteration it = new FakeIteration()) {
          send(http.user(it), "POST", "first");
          Thread.sleep(100);
          if (user == 0) {
            server.dropConnections();
          }
          Thread.sleep(50);
          send(http.user(it), "POST", "second");
        }
        connectionsOfUsers.add(server.connections.get() - before);
      }

      assertThat(connectionsOfUsers).startsWith(2, 2).endsWith(1, 1, 1);
    }
  }

  private static void forEachDraw(Law law) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(DRAWS_AT_ONCE)) {
      List<Future<Void>> draws =
          IntStream.range(0, DRAWS)
              .mapToObj(seed -> threads.submit(() -> draw(seed, law)))
              .toList();
      for (Future<Void> draw : draws) {
        draw.get();
      }
    }
  }

  private static Void draw(int seed, Law law) throws Exception {
    Random random = new Random(31L * seed * seed + seed);
    Setup setup =
        new Setup(
            seed % 2 == 1,
            random.nextBoolean(),
            oneOf(random, 200, 500, 1000, 1300),
            random.nextInt(3) == 0,
            oneOf(random, 0, 5, 30, 80));
    try (ClosingServer server = new ClosingServer(setup, tls);
        Http http = server.client().sharedConnections(1).open()) {
      law.check(random, setup, server, http);
      return null;
    } catch (AssertionError e) {
      throw new AssertionError("seed %s, %s".formatted(seed, setup), e);
    }
  }

  /** Most pauses end while the server's close is on its way, or just before. */
  private static int pause(Random random, Setup setup) {
    int crossing = setup.idleMillis() + random.nextInt(-3, setup.delayMillis() + 1);
    return oneOf(random, crossing, crossing, crossing, 0, random.nextInt(2 * setup.idleMillis()));
  }

  @SafeVarargs
  private static <T> T oneOf(Random random, T... values) {
    return values[random.nextInt(values.length)];
  }

  private static boolean succeeds(Http http, String method, String body) throws Exception {
    try {
      send(http, method, body);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static void send(Http http, String method, String body) throws Exception {
    send(http.unmeasured(), method, body);
  }

  private static void send(HttpUser user, String method, String body) throws Exception {
    user.request().body((body + "\n").getBytes(UTF_8), "text/plain").send(method, "/");
  }
}
