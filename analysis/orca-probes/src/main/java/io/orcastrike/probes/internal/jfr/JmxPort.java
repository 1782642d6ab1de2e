package io.orcastrike.probes.internal.jfr;

import static java.io.ObjectStreamConstants.TC_STRING;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.Socket;
import java.rmi.RemoteException;
import java.rmi.server.UID;
import java.security.GeneralSecurityException;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIServer;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The login of a JMX port, at the address that the user gave.
 *
 * <p>An RMI stub holds the address that the target believes it has, which is wrong behind a
 * forwarded port. RMI dials it as soon as it has read the stub, and only a socket factory for the
 * whole JVM could prevent that. So this class makes the calls that return stubs itself, as chapter
 * 10 of the RMI specification describes. The form of a stub is that of {@link
 * java.rmi.server.RemoteObject}. All later calls are RMI's.
 *
 * <p>Only the reply to the login is deserialized, so with TLS nothing is until the target has shown
 * its certificate.
 *
 * <p>Immutable.
 */
final class JmxPort implements RMIServer {
  /** "JRMI", version 2, one call on this connection, and the call. */
  private static final long CALL = 0x4a524d49_0002_4c_50L;

  private static final int RETURN = 0x51;

  // A method is named by a number and its interface's hash, or by -1 and its own hash.
  private static final int LOOKUP = 2;
  private static final long REGISTRY = 4905912898345647071L;
  private static final int BY_HASH = -1;
  private static final long GET_VERSION = -8081107751519807347L;
  private static final long NEW_CLIENT = -1089742558549201240L;

  /** Precedes the address in a stub. A 2 follows if the stub may have a socket factory. */
  private static final String REFERENCE = "UnicastRef";

  /** The headers of the stream and of a block, whether the call failed, and its UID. */
  private static final int BYTES_BEFORE_RESULT = 4 + 2 + 1 + 14;

  private static final int ID_BYTES = 22;
  private static final int MAX_REPLY_BYTES = 100_000;
  private static final int TIMEOUT_MILLIS = 60_000;

  private final String host;
  private final int port;
  private final boolean usesTls;

  /** Of the remote object. The registry's is all zeros. */
  private final byte[] id;

  private JmxPort(String host, int port, boolean usesTls, byte[] id) {
    this.host = host;
    this.port = port;
    this.usesTls = usesTls;
    this.id = id;
  }

  /**
   * Finds the server in the registry at an address. The server is on the same port, unless the
   * target has opened a second one for it.
   */
  static JmxPort find(String host, int port) throws IOException {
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

  private JmxPort lookUp() throws IOException {
    JmxPort stated = stubIn(call(LOOKUP, REGISTRY, "jmxrmi"));
    JmxPort here = new JmxPort(host, port, stated.usesTls, stated.id);
    try {
      here.getVersion();
      return here;
    } catch (RemoteException notHere) {
      return stated;
    }
  }

  /** Returns what a stub refers to, but on this host. */
  private JmxPort stubIn(byte[] reply) throws IOException {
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

  int port() {
    return port;
  }

  boolean usesTls() {
    return usesTls;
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
    RMIConnection connection = connectionIn(reply);
    if (stubIn(reply).usesTls != usesTls) {
      throw new IOException("the port uses TLS for only a part of JMX");
    }
    return connection;
  }

  @SuppressWarnings("AddressSelection") // the address that RMI will choose
  private byte[] call(int method, long hash, @Nullable Object... arguments) throws IOException {
    try (Socket socket =
        usesTls
            ? new SslRMIClientSocketFactory().createSocket(host, port)
            : new Socket(host, port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      var header = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      header.writeLong(CALL);
      ObjectOutputStream out =
          new ObjectOutputStream(header) {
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
      if (socket.getInputStream().read() != RETURN) {
        throw new IOException("not a JMX port");
      }
      return socket.getInputStream().readNBytes(MAX_REPLY_BYTES);
    }
  }

  /** Deserializes as RMI would, under the JVM's filter. */
  private RMIConnection connectionIn(byte[] reply) throws IOException {
    try (var in = new Redirecting(new ByteArrayInputStream(reply))) {
      in.readByte(); // whether it is an exception
      UID.read(in);
      return switch (in.readObject()) {
        case RMIConnection connection -> connection;
        case Throwable e -> throw new IOException(e);
        case null, default -> throw new IOException("not a JMX port");
      };
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }

  /** Replaces the host and port of the stubs that it reads. */
  private final class Redirecting extends ObjectInputStream {
    private boolean isInAddress;

    Redirecting(InputStream in) throws IOException {
      super(in);
    }

    @Override
    public String readUTF() throws IOException {
      String text = super.readUTF();
      if (isInAddress) {
        return host;
      }
      isInAddress = text.startsWith(REFERENCE);
      return text;
    }

    @Override
    public int readInt() throws IOException {
      int number = super.readInt();
      boolean isPort = isInAddress;
      isInAddress = false;
      return isPort ? port : number;
    }
  }
}
