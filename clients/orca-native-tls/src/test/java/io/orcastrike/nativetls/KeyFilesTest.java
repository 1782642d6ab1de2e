package io.orcastrike.nativetls;

import static io.orcastrike.nativetls.TlsServer.file;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors for bad certificates and keys. They are tested here, where the files are. */
class KeyFilesTest {
  private final HttpBuilder client = Http.to("https://shop.test").sharedConnections(1);

  @ParameterizedTest
  @CsvSource({
    "missing.pem, client.pem, missing.pem: not found",
    "client.p12, client.pem, client.p12: no certificate found",
    "client.pem, client.p12, client.p12: no -----BEGIN PRIVATE KEY----- found",
    "client.pem, client-encrypted.key, client-encrypted.key: the key is encrypted",
    "client.pem, server.pem, server.pem: the key does not belong to the first certificate",
    "client.pem, client-pkcs1.key, client-pkcs1.key: the key does not belong",
    "client-rsa.pem, client.pem, client.pem: the key does not belong"
  })
  void rejectsBadPemFiles(String certificate, String key, String message) {
    assertRejected(client.clientCertificate(file(certificate), file(key)), message);
  }

  @ParameterizedTest
  @CsvSource({
    "client.p12, wrong, client.p12: wrong password",
    "root.jks, wrong, root.jks: wrong password",
    "root.jks, secret, root.jks: no private key found",
    "client.pem, secret, client.pem: not in PKCS #12 or JKS format"
  })
  void rejectsBadKeyStores(String store, String password, String message) {
    assertRejected(client.clientCertificate(file(store), password), message);
  }

  @ParameterizedTest
  @CsvSource({
    "client-encrypted.key, wrong, wrong password",
    "client-des3.key, secret, unsupported encryption",
    "client-sec1-encrypted.key, secret, unsupported encryption"
  })
  void rejectsKeysThatItCannotDecrypt(String key, String password, String message) {
    assertRejected(
        client.clientCertificate(file("client.pem"), file(key), password), key + ": " + message);
  }

  @Test
  void rejectsUnknownVersion() {
    assertRejected(client.tlsVersion("1.2"), "tlsVersion must be TLSv1.2 or TLSv1.3, was 1.2");
  }

  @Test
  void rejectsTruncatedPemFile(@TempDir Path folder) throws Exception {
    String start = Files.readString(file("root.pem")).substring(0, 200);
    Path cut = Files.writeString(folder.resolve("cut.pem"), start);

    assertRejected(client.trust(cut), "cut.pem: missing -----END CERTIFICATE-----");
  }

  @Test
  void rejectsContradictorySettings() throws Exception {
    client.tls(SSLContext.getDefault()).trustAll().trust(file("root.pem"));

    assertRejected(
        client.clientCertificate(file("client.p12"), "secret"),
        "tls(...) and trust(...) are mutually exclusive",
        "tls(...) and clientCertificate(...) are mutually exclusive",
        "trust(...) and trustAll() are mutually exclusive");
  }

  private static void assertRejected(HttpBuilder client, String... messages) {
    assertThatIllegalArgumentException()
        .isThrownBy(client::open)
        .withMessageContainingAll(messages);
  }
}
