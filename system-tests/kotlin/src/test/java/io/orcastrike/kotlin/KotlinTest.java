package io.orcastrike.kotlin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kotlin.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import shop.Order;
import shop.Orders;
import shop.Receipt;

@Timeout(60)
class KotlinTest {
  private final JsonCodec codec = JsonCodec.builtIn();

  @Test
  void guideShowsTheExample() throws Exception {
    assertThat(Checkout.file("docs/guides/kotlin.md"))
        .content(UTF_8)
        .contains(Files.readString(Path.of("src/main/kotlin/Orders.kt")));
  }

  @Test
  void exampleSendsAndReadsDataClasses() throws Exception {
    List<String> orders = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/login", exchange -> answer(exchange, "token"));
    server.createContext(
        "/orders",
        exchange -> {
          orders.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          answer(exchange, "{\"id\": 7, \"isPaid\": true}");
        });
    server.start();
    try (Run run =
        Orca.test(Orders::new)
            .parameter("target", "http://127.0.0.1:" + server.getAddress().getPort())
            .drones(2)
            .maxLag(Duration.ofMinutes(1))
            .start()) {
      RunReport report = run.await();

      assertThat(report.iterationTotals().succeeded()).as("%s", report.errors()).isEqualTo(10);
      assertThat(orders).hasSize(10).containsOnly("{\"item\":\"tea\",\"isGift\":true}");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void readsListsWithDefaultValues() throws Exception {
    assertThat(codec.read("[{\"id\": 7, \"isPaid\": true, \"more\": 1}]", Receipt[].class))
        .containsExactly(new Receipt(7, true, "none"));
  }

  @Test
  void asksForTheKotlinModuleOnlyForClassesThatNeedIt() throws Exception {
    URL[] withoutModule = {location(Order.class), location(Metadata.class)};
    try (URLClassLoader loader =
        new URLClassLoader(withoutModule, ClassLoader.getPlatformClassLoader())) {
      Class<?> type = loader.loadClass("shop.Order");
      Object order = type.getConstructor(String.class, boolean.class).newInstance("tea", true);
      String remedy =
          "shop.Order is a Kotlin class; add com.fasterxml.jackson.module:jackson-module-kotlin";

      assertThatThrownBy(() -> codec.write(order)).hasMessageContaining(remedy);
      assertThatThrownBy(() -> codec.read("{}", type)).hasMessageContaining(remedy);
      assertThat(codec.write(emptyList(loader))).isEqualTo("[]");
      assertThat(codec.write(loader.loadClass("kotlin.DeprecationLevel").getEnumConstants()[0]))
          .isEqualTo("\"WARNING\"");
    }
  }

  private static Object emptyList(ClassLoader loader) throws ReflectiveOperationException {
    Method emptyList = loader.loadClass("kotlin.collections.CollectionsKt").getMethod("emptyList");
    emptyList.setAccessible(true); // it is inherited from a package-private class
    return emptyList.invoke(null);
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  private static void answer(HttpExchange exchange, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
