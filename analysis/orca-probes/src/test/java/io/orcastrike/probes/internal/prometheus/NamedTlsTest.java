package io.orcastrike.probes.internal.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class NamedTlsTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<SNIServerName> serverNames = new CopyOnWriteArrayList<>();
  @TempDir Path folder;

  @Test
  void acceptsAReplicaWhoseCertificateHasTheName() throws Exception {
    scrapeReplica("dns:shop.invalid");
    assertThat(requests).containsExactly("/metrics?a=%20b");
    assertThat(serverNames).containsExactly(new SNIHostName("shop.invalid"));
  }

  @Test
  void rejectsACertificateForTheAddressAlone() {
    assertThatThrownBy(() -> scrapeReplica("dns:other.invalid,ip:127.0.0.1"))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("shop.invalid");
    assertThat(requests).isEmpty();
  }

  private void scrapeReplica(String names) throws Exception {
    SSLContext tls = selfSigned(names);
    InetSocketAddress loopback = new InetSocketAddress("127.0.0.1", 0);
    HttpsServer server = HttpsServer.create(loopback, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().toString());
          var session = (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
          serverNames.addAll(session.getRequestedServerNames());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    String url = "https://shop.invalid:" + server.getAddress().getPort() + "/metrics?a=%20b";
    MetricsEndpoint replica = MetricsEndpoint.of(url).using(tls).at(loopback.getAddress());
    try (HttpClient client = replica.newClient()) {
      assertThat(replica.source()).startsWith("127.0.0.1:");
      replica.scrape(client, _ -> false);
    } finally {
      server.stop(0);
    }
  }

  private SSLContext selfSigned(String names) throws Exception {
    Path file = folder.resolve("keys.p12");
    List<String> keytool = new ArrayList<>();
    keytool.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    keytool.addAll(List.of("-genkeypair -keyalg EC -dname CN=any -storepass secret".split(" ")));
    keytool.addAll(List.of("-ext", "san=" + names, "-keystore", file.toString()));
    assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();

    KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return tls;
  }
}
