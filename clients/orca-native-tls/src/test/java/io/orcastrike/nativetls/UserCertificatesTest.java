package io.orcastrike.nativetls;

import static io.orcastrike.nativetls.TlsServer.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.http.RunningServer;
import io.orcastrike.http.internal.tls.KeyFiles;
import io.orcastrike.nativetls.TlsServer.Line;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A key store with several keys. */
@Tag("slow")
class UserCertificatesTest extends BothProviders {
  private static Path store;

  @BeforeAll
  static void writeStore(@TempDir Path folder) throws Exception {
    char[] password = "secret".toCharArray();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    for (String name : List.of("client", "client-rsa", "client-large")) {
      Path pem = file(name + ".pem");
      keys.setEntry(name, KeyFiles.key(pem, pem, null), new KeyStore.PasswordProtection(password));
    }
    store = folder.resolve("users.p12");
    try (OutputStream out = Files.newOutputStream(store)) {
      keys.store(out, password);
    }
  }

  @Test
  void eachUserKeepsItsCertificate() throws Exception {
    try (TlsServer server = server(UserCertificatesTest::tellClient)) {
      assertThat(callInTurn(client(server), "client", "Client-RSA", "client-large"))
          .containsExactly(
              "CN=client",
              "CN=client-rsa",
              "CN=client-large",
              "CN=client",
              "CN=client-rsa",
              "CN=client-large");
    }
  }

  @Tag("machine")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void usersResumeOnlyTheirOwnSessionsAtNginx(boolean http2, @TempDir Path folder)
      throws Exception {
    int port = FreePort.find();
    String settings =
        """
        listen 127.0.0.1:%1$s ssl http2;
        ssl_certificate %2$s/server.pem;
        ssl_certificate_key %2$s/server.pem;
        ssl_protocols TLSv1.2 TLSv1.3;
        ssl_verify_client on;
        ssl_client_certificate %2$s/other-root.pem; # the only issuer that it names
        ssl_trusted_certificate %2$s/root.pem;
        location / { return 200 "$ssl_client_s_dn $ssl_session_reused"; }
        """
            .formatted(port, file("").toAbsolutePath());
    try (RunningServer _ = RunningServer.nginx(folder, "", settings)) {
      HttpBuilder client = client("localhost", port).trust(file("root.pem")).tlsVersion(protocol);

      assertThat(callInTurn(http2 ? client.http2() : client, "client", "client-rsa", "client"))
          .containsExactly(
              "CN=client .",
              "CN=client-rsa .",
              "CN=client .",
              "CN=client r",
              "CN=client-rsa r",
              "CN=client r");
    }
  }

  @Test
  void unmeasuredCallsPresentOnlyTheClientsCertificate() throws Exception {
    try (TlsServer server = server(UserCertificatesTest::tellClient)) {
      HttpBuilder client = client(server).clientCertificates(store, "secret", _ -> "client");
      try (Http without = client.open();
          Http with = client.clientCertificate(store, "secret", "client-rsa").open()) {
        assertThat(without.unmeasured().get("/").text()).isEqualTo("nobody");
        assertThat(with.unmeasured().get("/").text()).isEqualTo("CN=client-rsa");
      }
      assertThat(get(client)).isEqualTo("CN=client");
      assertThat(CertificatesTest.reported(client)).isEqualTo(provider);
    }
  }

  @Test
  void unknownAliasIsMistakeBeforeAnyRequest() {
    try (Http http = client("shop", 1).clientCertificates(store, "secret", _ -> "ann").open();
        FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("users.p12: no private key has the alias \"ann\"");
    }
  }

  @Test
  void rejectsStoreWithoutValidChoice() {
    assertThatThrownBy(client("shop", 1).clientCertificate(store, "secret")::open)
        .hasMessageContaining("users.p12: several private keys found");
    assertThatThrownBy(client("shop", 1).clientCertificate(store, "secret", "ann")::open)
        .hasMessageContaining("users.p12: no private key has the alias \"ann\"");
  }

  @Test
  void rejectsSharedConnectionsAndSessions() {
    for (HttpBuilder client :
        List.of(
            client("shop", 1).sharedTlsSessions(), Http.to("https://shop").sharedConnections(1))) {
      assertThatThrownBy(client.clientCertificates(store, "secret", _ -> "client")::open)
          .hasMessageContaining("needs connectionsPerUser(...) without sharedTlsSessions()");
    }
  }

  /** Lets three users connect twice each. It fails if one is asked for its alias again. */
  private static List<String> callInTurn(HttpBuilder client, String... aliases) throws Exception {
    Iterator<String> next = List.of(aliases).iterator();
    List<String> seen = new ArrayList<>();
    try (Http http =
            client.withoutKeepAlive().clientCertificates(store, "secret", _ -> next.next()).open();
        FakeIteration ann = new FakeIteration();
        FakeIteration ben = new FakeIteration();
        FakeIteration cleo = new FakeIteration()) {
      for (FakeIteration it : List.of(ann, ben, cleo, ann, ben, cleo)) {
        seen.add(http.user(it).get("/").text());
      }
    }
    return seen;
  }

  private static void tellClient(Line line) throws IOException {
    line.tls().setWantClientAuth(true);
    line.head();
    try {
      line.answer(line.tls().getSession().getPeerPrincipal().getName());
    } catch (SSLPeerUnverifiedException _) {
      line.answer("nobody");
    }
  }
}
