package io.orcastrike.http.internal.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** TLS over a TCP connection. */
public final class TlsSocket implements ClientSocket {
  private final SSLSocket socket;
  private final SocketChannel channel;
  private final InputStream in;
  private final OutputStream out;

  /** Performs the TLS handshake on an open connection. */
  public static TlsSocket over(SocketChannel channel, Origin origin, WireSettings settings)
      throws IOException {
    SSLSocket socket =
        (SSLSocket)
            factory(settings).createSocket(channel.socket(), origin.host(), origin.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"http/1.1"});
    if (origin.isNamed()) {
      parameters.setServerNames(List.of(new SNIHostName(origin.host().getBytes(US_ASCII))));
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

  private static SSLSocketFactory factory(WireSettings settings) throws IOException {
    SSLContext context = settings.tls();
    try {
      return (context == null ? SSLContext.getDefault() : context).getSocketFactory();
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("cannot initialize the default SSLContext", e);
    }
  }
}
