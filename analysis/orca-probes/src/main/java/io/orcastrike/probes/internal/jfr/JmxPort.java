package io.orcastrike.probes.internal.jfr;

import static java.io.ObjectStreamConstants.TC_STRING;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.rmi.RemoteException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIServer;
import org.jspecify.annotations.Nullable;

/**
 * A remote object of a JMX port, at the address that the user gave.
 *
 * <p>An RMI stub holds the address that the target believes it has, which is wrong behind a
 * forwarded port. RMI dials it as soon as it has read the stub, and only a socket factory for the
 * whole JVM could prevent that. Nor can RMI filter the answers on one connection. So no stub is
 * deserialized, and this class and {@link JmxCalls} make the calls themselves, as chapter 10 of the
 * RMI specification describes. The form of a stub is that of {@link java.rmi.server.RemoteObject}.
 *
 * <p>Nothing is deserialized before the login, so with TLS nothing is until the target has shown
 * its certificate.
 *
 * <p>Immutable.
 *
 * @param id of the remote object. The registry's is all zeros.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record JmxPort(JmxHost host, int port, boolean usesTls, byte[] id) implements RMIServer {
  /** "JRMI", version 2, and one call on this connection. */
  private static final byte[] ONE_CALL = {'J', 'R', 'M', 'I', 0, 2, 0x4c};

  private static final int CALL = 0x50;
  private static final int RETURN = 0x51;

  // A method is named by a number and its interface's hash, or by -1 and its own hash.
  private static final int LOOKUP = 2;
  private static final long REGISTRY = 4905912898345647071L;
  static final int BY_HASH = -1;
  private static final long GET_VERSION = -8081107751519807347L;
  private static final long NEW_CLIENT = -1089742558549201240L;

  /** Precedes the address in a stub. A 2 follows if the stub may have a socket factory. */
  private static final String REFERENCE = "UnicastRef";

  /** The headers of the stream and of a block. */
  private static final int BYTES_BEFORE_OUTCOME = 4 + 2;

  /** Then follow whether the call failed, and its UID. */
  private static final int BYTES_BEFORE_RESULT = BYTES_BEFORE_OUTCOME + 1 + 14;

  private static final int ID_BYTES = 22;
  private static final int MAX_REPLY_BYTES = 100_000;
  private static final int TIMEOUT_MILLIS = 60_000;

  /**
   * Finds the server in the registry at an address. The server is on the same port, unless the
   * target has opened a second one for it.
   */
  static JmxPort find(JmxHost host, int port) throws IOException {
    byte[] registry = new byte[ID_BYTES];
    try {
      return new JmxPort(host, port, false, registry).lookUp();
    } catch (IOException plain) {
      try {
        return new JmxPort(host, port, true, registry).lookUp();
      } catch (IOException e) {
        throw Session.isCausedBy(e, GeneralSecurityException.class) ? e : plain;
      }
    }
  }

  /** Returns the server of a process on this machine, from the URL that the process has stated. */
  static JmxPort ofLocalAgent(String url) throws IOException {
    String[] parts = url.split("/stub/", 2);
    if (parts.length < 2) {
      throw new IOException("not a JMX port");
    }
    String loopback = InetAddress.getLoopbackAddress().getHostAddress();
    return stubIn(Base64.getDecoder().decode(parts[1]), new JmxHost(loopback));
  }

  private JmxPort lookUp() throws IOException {
    JmxPort stated = stubIn(call(LOOKUP, REGISTRY, "jmxrmi"), host);
    JmxPort here = new JmxPort(host, port, stated.usesTls, stated.id);
    try {
      here.getVersion();
      return here;
    } catch (RemoteException _) {
      return stated;
    }
  }

  /** Returns what a stub refers to, but on the given host. */
  private static JmxPort stubIn(byte[] reply, JmxHost host) throws IOException {
    int at = new String(reply, ISO_8859_1).indexOf(REFERENCE);
    if (at < 2) {
      throw new IOException("not a JMX port");
    }
    var in = new DataInputStream(new ByteArrayInputStream(reply, at - 2, reply.length));
    boolean hasFactory = !in.readUTF().equals(REFERENCE) && in.readBoolean();
    in.readUTF();
    int stated = in.readInt();
    in.skipNBytes(in.available() - ID_BYTES - 2); // only a flag and an end marker follow the id
    return new JmxPort(host, stated, hasFactory, in.readNBytes(ID_BYTES));
  }

  @Override
  public String getVersion() throws RemoteException {
    try {
      var in = new DataInputStream(new ByteArrayInputStream(call(BY_HASH, GET_VERSION)));
      in.skipNBytes(BYTES_BEFORE_RESULT);
      if (in.readByte() != TC_STRING) {
        throw new IOException("not a JMX port");
      }
      return in.readUTF();
    } catch (IOException e) {
      throw new RemoteException("no JMX server", e);
    }
  }

  @Override
  public RMIConnection newClient(@Nullable Object credentials) throws IOException {
    byte[] reply = call(BY_HASH, NEW_CLIENT, credentials);
    if (reply.length <= BYTES_BEFORE_OUTCOME || reply[BYTES_BEFORE_OUTCOME] != JmxReply.NORMAL) {
      try {
        JmxReply.read(new ByteArrayInputStream(reply), void.class);
      } catch (Exception e) {
        // The JDK logs this message if a later login fails, so it must not quote the target.
        throw new IOException("the login failed", e);
      }
    }
    JmxPort stated = stubIn(reply, host);
    if (stated.usesTls != usesTls) {
      throw new IOException("the port uses TLS for only a part of JMX");
    }
    return JmxCalls.to(new JmxPort(host, port, usesTls, stated.id));
  }

  /** Makes a call on a connection of its own, whose end tells where the reply ends. */
  private byte[] call(int method, long hash, @Nullable Object... arguments) throws IOException {
    try (Socket socket = connect()) {
      OutputStream out = new BufferedOutputStream(socket.getOutputStream());
      out.write(ONE_CALL);
      send(out, method, hash, arguments);
      return replyOn(socket).readNBytes(MAX_REPLY_BYTES);
    }
  }

  Socket connect() throws IOException {
    Socket socket = host.connect(port, usesTls);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    socket.setKeepAlive(true); // ends the wait for a host that has vanished
    return socket;
  }

  /** Waits for the reply to a call, and returns the stream at its beginning. */
  static InputStream replyOn(Socket socket) throws IOException {
    int message = socket.getInputStream().read();
    if (message != RETURN) {
      throw new IOException(message < 0 ? "the connection was closed" : "not a JMX port");
    }
    return socket.getInputStream();
  }

  /** Writes a call of this object, and flushes it. */
  void send(OutputStream connection, int method, long hash, @Nullable Object... arguments)
      throws IOException {
    connection.write(CALL);
    ObjectOutputStream out =
        new ObjectOutputStream(connection) {
          @Override
          protected void annotateClass(Class<?> type) throws IOException {
            writeObject(null); // RMI expects where to download the class
          }
        };
    out.write(id);
    out.writeInt(method);
    out.writeLong(hash);
    for (Object argument : arguments) {
      out.writeObject(argument);
    }
    out.flush();
  }
}
