package io.orcastrike.nativetls;

import static io.orcastrike.nativetls.TlsServer.file;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.HttpBuilder;
import io.orcastrike.nativetls.TlsServer.Line;
import io.orcastrike.testkit.FakeDrone;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CertificatesTest extends BothProviders {
  @ParameterizedTest
  @CsvSource({
    "server, localhost, [localhost]",
    "server, www.shop.test, [www.shop.test]",
    "server, www.shop.test., [www.shop.test]",
    "server, shop, [shop]",
    "server, 127.0.0.1, []",
    "server-rsa, localhost, [localhost]",
    "server-pss, localhost, [localhost]"
  })
  void acceptsMatchingCertificateAndSendsNames(String certificate, String host, String sni)
      throws Exception {
    try (TlsServer server = new TlsServer(certificate, protocol, CertificatesTest::tellSni)) {
      assertThat(get(client(host, server.port()).trust(file("root.pem")))).isEqualTo(sni);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "elsewhere, localhost, No subject alternative DNS name matching localhost",
    "elsewhere, 127.0.0.1, No subject alternative names matching IP address 127.0.0.1",
    "server, shop.test, No subject alternative DNS name matching shop.test",
    "server, a.b.shop.test, No subject alternative DNS name matching a.b.shop.test",
    "server-pss, shop.test, No subject alternative DNS name matching shop.test",
    "expired, localhost, validity check failed",
    "stranger, localhost, unable to find valid certification path",
    "client, localhost, Extended key usage does not permit use for TLS server authentication"
  })
  void rejectsBadCertificateUnlessTrustingAll(String certificate, String host, String reason)
      throws Exception {
    try (TlsServer server = new TlsServer(certificate, protocol, Line::greet)) {
      assertThatThrownBy(() -> get(client(host, server.port()).trust(file("root.pem"))))
          .isInstanceOf(SSLException.class)
          .hasMessageStartingWith("TLS handshake with " + host)
          .hasMessageContaining(reason)
          .hasMessageNotContaining("subjectAlternativeNames");
      assertThat(get(client(host, server.port()).trustAll())).isEqualTo("hello");
    }
  }

  @Test
  void reachesHostWithUnderscoreOnlyIfTrustingAll() throws Exception {
    try (TlsServer server = server(CertificatesTest::tellSni)) {
      assertThat(get(client("my_service", server.port()).trustAll())).isEqualTo("[]");
      assertThatThrownBy(() -> get(client("my_service", server.port()).trust(file("root.pem"))))
          .isInstanceOf(SSLException.class)
          .hasMessageContainingAll("Illegal given domain name: my_service", "needs trustAll()");
    }
  }

  @Test
  void trustsOnlyWhatIsGiven() throws Exception {
    try (TlsServer server = server(Line::greet);
        TlsServer stranger = new TlsServer("stranger", protocol, Line::greet)) {
      assertThatThrownBy(() -> get(client("localhost", server.port())))
          .hasMessageContainingAll("unable to find valid certification path", "trust(file)");
      for (TlsServer each : List.of(server, stranger)) {
        HttpBuilder client = client("localhost", each.port());
        assertThat(get(client.trust(file("root.jks"), "secret").trust(file("other-root.pem"))))
            .isEqualTo("hello");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "client, client.pem",
    "client, client-sec1.key",
    "client-rsa, client-rsa.pem",
    "client-rsa, client-pkcs1.key",
    "client-ed25519, client-ed25519.pem"
  })
  void presentsClientCertificateFromPem(String name, String key) throws Exception {
    try (TlsServer server = server(CertificatesTest::tellClient)) {
      assertThat(get(client(server).clientCertificate(file(name + ".pem"), file(key))))
          .isEqualTo("CN=" + name);
    }
  }

  @Test
  void presentsClientCertificateFromKeyStoreOrIsRefused() throws Exception {
    try (TlsServer server = server(CertificatesTest::tellClient)) {
      assertThat(get(client(server).clientCertificate(file("client.p12"), "secret")))
          .isEqualTo("CN=client");
      assertThatThrownBy(() -> get(client(server))).isInstanceOf(IOException.class);
    }
  }

  @Test
  void decryptsKey() throws Exception {
    try (TlsServer server = server(CertificatesTest::tellClient)) {
      assertThat(
              get(
                  client(server)
                      .clientCertificate(
                          file("client.pem"), file("client-encrypted.key"), "secret")))
          .isEqualTo("CN=client");
    }
  }

  @ParameterizedTest
  @CsvSource({"root.cer", "root-trusted.pem", "roots.p7b", "roots-der.p7b"})
  void trustsOtherFormats(String name) throws Exception {
    try (TlsServer server = server(Line::greet)) {
      assertThat(get(client("localhost", server.port()).trust(file(name)))).isEqualTo("hello");
    }
  }

  @Test
  void offersOnlyTheChosenVersion() throws Exception {
    String other = protocol.equals("TLSv1.2") ? "TLSv1.3" : "TLSv1.2";
    try (TlsServer server = server(Line::greet)) {
      assertThat(get(client(server).tlsVersion(protocol))).isEqualTo("hello");
      assertThatThrownBy(() -> get(client(server).tlsVersion(other)))
          .hasMessageContainingAll("protocol_version", "tlsVersion(...)");
    }
  }

  @Test
  void doesNotEnableDisabledVersion() throws Exception {
    SSLContext old = SSLContext.getInstance("TLSv1.2");
    old.init(null, null, null);
    try (TlsServer server = server(Line::greet)) {
      assertThatThrownBy(
              () -> get(client("localhost", server.port()).tls(old).tlsVersion("TLSv1.3")))
          .hasMessageContaining("TLSv1.3 is disabled");
    }
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void suggestsOlderVersionIfForbiddenWithoutBeingAsked(boolean asks) throws Exception {
    TlsServer.Script forbid =
        line -> {
          line.tls().setWantClientAuth(asks);
          line.head();
          line.send("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        };
    try (TlsServer server = server(forbid)) {
      HttpBuilder client = client(server).tlsVersion(protocol);

      assertThatThrownBy(() -> get(client)).hasMessage("http 403 from GET /");
      assertThatThrownBy(() -> get(client.clientCertificate(file("client.p12"), "secret")))
          .hasMessageEndingWith(
              asks || protocol.equals("TLSv1.2") ? "GET /" : "call tlsVersion(\"TLSv1.2\")");
    }
  }

  @Test
  void usesGivenContextAsItIs() throws Exception {
    try (TlsServer server = server(CertificatesTest::tellClient)) {
      HttpBuilder client = client("localhost", server.port()).tls(TlsServer.context("client"));

      assertThat(get(client)).isEqualTo("CN=client");
      assertThat(reported(client)).isEqualTo("JDK (given SSLContext)");
    }
  }

  @Test
  void reportsProvider() {
    assertThat(reported(client("localhost", 1))).isEqualTo(provider);
    assertThat(reported(client("127.0.0.1", 1).trustAll())).isEqualTo(provider);
    assertThat(reported(client("shop", 1))).isEqualTo(provider);
  }

  static String reported(HttpBuilder client) {
    FakeDrone drone = new FakeDrone();
    client.open(drone).close();
    return String.join(", ", drone.setup("TLS"));
  }

  private static void tellSni(Line line) throws IOException {
    line.head();
    ExtendedSSLSession session = (ExtendedSSLSession) line.tls().getSession();
    line.answer(
        session.getRequestedServerNames().stream()
            .map(name -> new String(name.getEncoded(), US_ASCII))
            .toList());
  }

  private static void tellClient(Line line) throws IOException {
    line.tls().setNeedClientAuth(true);
    line.head();
    line.answer(line.tls().getSession().getPeerPrincipal().getName());
  }
}
