package io.orcastrike.http.internal.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** TLS over a TCP connection. */
public final class TlsSocket implements ClientSocket {
  private final SSLSocket socket;
  private final SocketChannel channel;
  private final InputStream in;
  private final OutputStream out;

  /**
   * The server of a handshake.
   *
   * @param port as {@link TlsSessions} chose it
   * @param isNamed whether the host is a name, which is sent by SNI, rather than an address
   */
  public record Peer(String host, int port, boolean isNamed) {}

  /** Performs the TLS handshake on an open connection. */
  public static TlsSocket over(SocketChannel channel, Peer peer, TlsSettings settings)
      throws IOException {
    Socket plain = new PeerPortSocket(channel.socket(), peer.port());
    SSLSocket socket =
        (SSLSocket) factory(settings.context()).createSocket(plain, peer.host(), peer.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"http/1.1"});
    if (peer.isNamed()) {
      parameters.setServerNames(List.of(new SNIHostName(peer.host().getBytes(US_ASCII))));
    }
    if (settings.verifyHosts()) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return new TlsSocket(socket, channel);
  }

  private TlsSocket(SSLSocket socket, SocketChannel channel) throws IOException {
    this.socket = socket;
    this.channel = channel;
    this.in = socket.getInputStream();
    this.out = socket.getOutputStream();
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    return in.read(into, from, length);
  }

  @Override
  public int readNow(byte[] into, int from, int length) {
    return 0;
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    out.write(bytes, from, length);
  }

  /** A session ticket also counts as unread data, which at worst costs a new connection. */
  @Override
  public boolean isQuiet(boolean probe) throws IOException {
    return !probe || PlainSocket.isQuiet(channel);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** Closes without a TLS close_notify, which could block on the target. */
  @Override
  public void abort() throws IOException {
    channel.close();
  }

  private static SSLSocketFactory factory(@Nullable SSLContext context) throws IOException {
    try {
      return (context == null ? SSLContext.getDefault() : context).getSocketFactory();
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("cannot initialize the default SSLContext", e);
    }
  }
}
