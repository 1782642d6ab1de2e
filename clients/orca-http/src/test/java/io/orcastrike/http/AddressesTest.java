package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which addresses the server sees. Only on Linux is all of 127.0.0.0/8 local. */
@EnabledOnOs(OS.LINUX)
@Timeout(30)
class AddressesTest {
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final Map<String, Long> counters = new TreeMap<>();
  private int port;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void spreadsUsersAndSharedConnectionsOverAllAddresses() throws Exception {
    serve("127.0.0.2", "127.0.0.3", "127.0.0.4");
    for (HttpBuilder client :
        List.of(shop().connectionsPerUser(1), shop().sharedConnections(1).withoutKeepAlive())) {
      client.resolve("shop.test", "127.0.0.2, 127.0.0.3").resolve("SHOP.test", "127.0.0.4");

      assertThat(visit(client, "/to", 6))
          .isEqualTo(Map.of("127.0.0.2", 2, "127.0.0.3", 2, "127.0.0.4", 2));
    }
  }

  @Test
  void spreadsEvenlyAroundARefusingAddress() throws Exception {
    serve("127.0.0.2", "127.0.0.4");

    Map<String, Integer> seen = visit(shopAt("127.0.0.2,127.0.0.3,127.0.0.4"), "/to", 20);

    assertThat(seen.values()).hasSize(2).allMatch(count -> count >= 9);
    assertThat(counters).containsKey("http address failovers");
  }

  @Test
  void givesUpOnASilentAddressAndThenAvoidsIt() throws Exception {
    serve("127.0.0.2");
    silence("127.0.0.9");
    HttpBuilder client = shopAt("127.0.0.9,127.0.0.2").connectTimeout(Duration.ofMinutes(5));

    assertThat(visit(client, "/to", 4)).isEqualTo(Map.of("127.0.0.2", 4));
    assertThat(counters).containsEntry("http address failovers", 1L);
  }

  @Tag("machine") // needs IPv6, and is about real time
  @ParameterizedTest
  @CsvSource({"127.0.0.2, 0:0:0:0:0:0:0:1", "::1, 127.0.0.2"})
  void namesASilentIpVersionAndUsesTheOther(String alive, String dead) throws Exception {
    serve(alive);
    silence(dead);
    try (FakeDrone drone = new FakeDrone()) {
      Http http = shopAt(alive + "," + dead).open(drone);
      for (int i = 0; i < 4; i++) {
        try (FakeIteration it = new FakeIteration()) {
          assertThat(http.user(it).get("/to").text()).isEqualTo(alive);
        }
      }

      assertThat(drone.warnings())
          .singleElement()
          .asString()
          .startsWith("shop.test:" + port + " did not answer at " + dead + ",");
    }
  }

  @Tag("machine")
  @Test
  void returnsToASlowAddressIfTheOtherIpVersionRefuses() throws Exception {
    serve("127.0.0.2");
    silence("127.0.0.9");
    for (int i = 0; i < 5; i++) { // each client starts at a random address
      HttpBuilder client = shopAt("127.0.0.9,::1").connectTimeout(Duration.ofMillis(600));

      assertThatThrownBy(() -> visit(client, "/to", 1)).hasMessageContaining("timed out after");
    }
  }

  @Test
  void namesTheAddressesTried() throws Exception {
    serve("127.0.0.2");

    assertThatThrownBy(() -> visit(shopAt("127.0.0.4,127.0.0.3"), "/to", 1))
        .isInstanceOf(ConnectException.class)
        .hasMessageStartingWith("connecting to shop.test:%s failed: ", port)
        .hasMessageMatching(".* \\(tried 127.0.0.3: .+, 127.0.0.4: .+\\)");
  }

  @Test
  void usesEachLocalAddressForEachRemoteAddress() throws Exception {
    serve("127.0.0.2", "127.0.0.3");
    HttpBuilder client = shopAt("127.0.0.2,127.0.0.3,::1").localAddresses("127.0.0.5", "127.0.0.6");

    assertThat(visit(client, "/pair", 4))
        .containsOnlyKeys(
            "127.0.0.5 127.0.0.2",
            "127.0.0.5 127.0.0.3",
            "127.0.0.6 127.0.0.2",
            "127.0.0.6 127.0.0.3");
    assertThat(counters).isEmpty();
  }

  @Test
  void reportsLocalAddressesOfTheWrongFamily() {
    port = 80;

    assertThatThrownBy(() -> visit(shopAt("[::1]").localAddresses("127.0.0.1"), "/to", 1))
        .hasMessageContaining("shop.test has no address of the same family");
  }

  @Test
  void reportsAllInvalidAddresses() {
    HttpBuilder client =
        Protocol.to("http://shop.test")
            .resolve("shop.test", "10.0.0.1")
            .resolve("shop.test", "localhost")
            .resolve("shop.test", "10.0.0.256")
            .resolve("shop.test:443", "10.0.0.1")
            .localAddresses("203.0.113.9")
            .localAddresses()
            .proxy("http://proxy:3128");

    assertThatThrownBy(client::open)
        .hasMessageContainingAll(
            "address of shop.test must be an IP address",
            "was \"localhost\"",
            "was \"10.0.0.256\"",
            "host must be a name without a port",
            "cannot bind local address 203.0.113.9",
            "needs at least one address",
            "resolve(...) has no effect with proxy(...)");
  }

  private HttpBuilder shop() {
    return Protocol.to("http://shop.test:" + port);
  }

  private HttpBuilder shopAt(String addresses) {
    return shop().connectionsPerUser(1).resolve("shop.test", addresses);
  }

  /** Sends one request for each of some new users, and counts equal responses. */
  private Map<String, Integer> visit(HttpBuilder client, String path, int users) throws Exception {
    Map<String, Integer> seen = new TreeMap<>();
    try (Http http = client.open()) {
      for (int i = 0; i < users; i++) {
        try (FakeIteration it = new FakeIteration()) {
          seen.merge(http.user(it).get(path).text(), 1, Integer::sum);
          it.counters().forEach((name, count) -> counters.merge(name, count, Long::sum));
        }
      }
    }
    return seen;
  }

  private void serve(String... addresses) throws IOException {
    for (String address : addresses) {
      TestServer server =
          TestServer.start(
              new InetSocketAddress(address, port),
              null,
              exchange -> {
                try (exchange) {
                  String from = exchange.getRemoteAddress().getAddress().getHostAddress();
                  boolean isPair = exchange.getRequestURI().getPath().equals("/pair");
                  Target.answer(exchange, 200, isPair ? from + " " + address : address);
                }
              });
      port = server.port();
      opened.add(server);
    }
  }

  /** Listens with a full queue, so that new connections get no answer. */
  private void silence(String address) throws IOException {
    opened.add(new ServerSocket(port, 1, InetAddress.getByName(address)));
    for (int i = 0; i < 8; i++) {
      SocketChannel filler = SocketChannel.open();
      opened.add(filler);
      filler.configureBlocking(false);
      filler.connect(new InetSocketAddress(address, port));
    }
  }
}
