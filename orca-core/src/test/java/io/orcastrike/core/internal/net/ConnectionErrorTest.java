package io.orcastrike.core.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orcastrike.core.internal.net.ConnectionError.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class ConnectionErrorTest {
  @Test
  void explainsRefusalByTheInnermostMessage() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    ServerSocket closed = new ServerSocket(0, 0, loopback);
    closed.close();
    Throwable refusal = catchThrowable(() -> new Socket(loopback, closed.getLocalPort()).close());
    Throwable wrapped = new ConnectException("Connect to localhost failed").initCause(refusal);

    ConnectionError error = ConnectionError.of(new IllegalStateException(wrapped)).orElseThrow();

    assertThat(error.kind()).isEqualTo(Kind.CANNOT_CONNECT);
    assertThat(error.text()).startsWith("connection refused");
  }

  @Test
  void explainsRefusalWithoutMessage() {
    assertThat(ConnectionError.of(new ConnectException()))
        .contains(new ConnectionError(Kind.CANNOT_CONNECT, "cannot connect"));
  }

  @Test
  void keepsAcronymAtStartOfMessage() {
    assertThat(ConnectionError.of(new SocketException("SOCKS: Host unreachable")))
        .contains(new ConnectionError(Kind.BROKEN, "SOCKS: Host unreachable"));
  }

  @Test
  void findsUnknownHostInsideConnectException() {
    Throwable failure = new ConnectException().initCause(new UnresolvedAddressException());

    assertThat(ConnectionError.of(failure))
        .contains(new ConnectionError(Kind.UNKNOWN_HOST, "unknown host"));
  }

  @Test
  void tellsConnectTimeoutFromReadTimeout() {
    Throwable connecting = new HttpConnectTimeoutException("").initCause(new ConnectException());

    assertThat(ConnectionError.of(connecting))
        .contains(new ConnectionError(Kind.CONNECT_TIMEOUT, "connect timed out"));
    assertThat(ConnectionError.of(new SocketTimeoutException()))
        .contains(new ConnectionError(Kind.READ_TIMEOUT, "read timed out"));
  }

  @Test
  void explainsUntrustedCertificate() {
    SSLException failure =
        new SSLException("PKIX path building failed", new CertPathBuilderException());

    assertThat(ConnectionError.of(failure))
        .contains(new ConnectionError(Kind.TLS, "TLS failed: the certificate is not trusted"));
  }

  @Test
  void blamesTlsForResetDuringHandshake() {
    SocketException reset = new SocketException("Connection reset");

    assertThat(ConnectionError.of(reset))
        .contains(new ConnectionError(Kind.BROKEN, "connection reset"));
    assertThat(ConnectionError.of(new SSLException("handshake ended", reset)))
        .contains(new ConnectionError(Kind.TLS, "TLS failed: handshake ended"));
  }

  @Test
  void ignoresOtherFailuresEvenIfTheirCausesFormCycle() {
    IOException first = new IOException("disk full");
    first.initCause(new IOException(first));

    assertThat(ConnectionError.of(first)).isEmpty();
    assertThat(ConnectionError.of(null)).isEmpty();
  }
}
