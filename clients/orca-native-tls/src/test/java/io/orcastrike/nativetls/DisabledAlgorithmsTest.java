package io.orcastrike.nativetls;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.http.NewJvm;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.http.internal.socket.TlsSettings.Peer;
import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.tls.TlsOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class DisabledAlgorithmsTest {
  @Test
  void offersOnlyWhatJdkOffers() throws Exception {
    SSLParameters jdk = SSLContext.getDefault().getDefaultSSLParameters();

    TlsSettings settings = TlsSettings.of(TlsOptions.STANDARD);
    TlsContext.Engine made =
        settings.engine(new Peer("localhost", 1, true, TlsOptions.CLIENT_ALIAS), List.of("h2"));
    SSLParameters offered = made.ssl().getSSLParameters();
    made.free().run();
    settings.engines().close();

    assertThat(made.ssl().getClass().getName()).contains("OpenSsl");
    assertThat(offered.getCipherSuites())
        .isSubsetOf(jdk.getCipherSuites())
        .contains("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
    // Netty always lists SSLv2Hello, which BoringSSL does not have.
    assertThat(offered.getProtocols())
        .filteredOn(protocol -> !protocol.equals("SSLv2Hello"))
        .isSubsetOf(jdk.getProtocols());
  }

  /** The JDK reads the property once, so each client has a JVM of its own. */
  @ParameterizedTest
  @Tag("machine")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AES_128_CBC | TLSv1.2 | TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA | BoringSSL: .*a cipher in jdk.tls.disabledAlgorithms.*
          AES_128_CBC | TLSv1.2 | TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA | BoringSSL: hello
          TLSv1.2     | TLSv1.2 | TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA | BoringSSL: .*a TLS version in jdk.tls.disabledAlgorithms.*
          TLS_AES_128_GCM_SHA256 | TLSv1.3 | TLS_AES_128_GCM_SHA256 | JDK .*cannot disable TLS_AES_128_GCM_SHA256.*handshake_failure.*
          """)
  void followsChangedProperty(
      String disabled, String protocol, String suite, String outcome, @TempDir Path folder)
      throws Exception {
    Path properties =
        Files.writeString(folder.resolve("security"), "jdk.tls.disabledAlgorithms=" + disabled);
    TlsServer.Script onlySuite =
        line -> {
          line.tls().setEnabledCipherSuites(new String[] {suite});
          line.greet();
        };
    try (TlsServer server = new TlsServer("server", protocol, onlySuite)) {
      List<String> options = List.of("-Djava.security.properties=" + properties);

      assertThat(NewJvm.run(options, Client.class, "https://127.0.0.1:" + server.port()))
          .containsPattern("(?m)^" + outcome + "$");
    }
  }

  static final class Client {
    private Client() {}

    public static void main(String[] arguments) throws Exception {
      HttpBuilder client = Http.to(arguments[0]).sharedConnections(1).trustAll();
      String outcome;
      try {
        outcome = BothProviders.get(client);
      } catch (SSLException e) {
        outcome = e.getMessage();
      }
      System.out.println(CertificatesTest.reported(client) + ": " + outcome);
    }
  }
}
