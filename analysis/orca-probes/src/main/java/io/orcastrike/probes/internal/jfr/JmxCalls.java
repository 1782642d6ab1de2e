package io.orcastrike.probes.internal.jfr;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.management.remote.rmi.RMIConnection;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls after the login, in place of RMI's stub. It does not support notifications.
 *
 * <p>It takes no lease on the remote object. A JMX server keeps a connection while it is in use,
 * and closes it after two idle minutes; the connector then logs in again.
 *
 * <p>Safe for use by many threads.
 */
final class JmxCalls implements InvocationHandler {
  /** "JRMI", version 2, and any number of calls on this connection. */
  private static final byte[] MANY_CALLS = {'J', 'R', 'M', 'I', 0, 2, 0x4b};

  private static final int ACKNOWLEDGED = 0x4e;
  private static final int PING = 0x52;
  private static final int PONG = 0x53;

  private final JmxPort target;

  /** At most one for each thread that calls. */
  private final Queue<Socket> idle = new ConcurrentLinkedQueue<>();

  private volatile boolean isClosed;

  private JmxCalls(JmxPort target) {
    this.target = target;
  }

  static RMIConnection to(JmxPort target) {
    Class<?>[] types = {RMIConnection.class};
    return (RMIConnection)
        Proxy.newProxyInstance(JmxCalls.class.getClassLoader(), types, new JmxCalls(target));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Exception {
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(this, arguments);
    } else if (method.getName().equals("close")) {
      isClosed = true;
    }
    Socket kept = takeIdle();
    Socket socket = kept == null ? target.connect() : kept;
    boolean hasSucceeded = false;
    try {
      if (kept == null) {
        handshake(socket);
      }
      var out = new BufferedOutputStream(socket.getOutputStream());
      target.send(
          out, JmxPort.BY_HASH, hash(method), arguments == null ? new Object[0] : arguments);
      Object result = JmxReply.read(JmxPort.replyOn(socket), method.getReturnType());
      hasSucceeded = true;
      return result;
    } finally {
      if (hasSucceeded) {
        idle.add(socket);
      } else {
        socket.close();
      }
      // After a failure the connector may drop this object without closing it.
      if (isClosed || !hasSucceeded) {
        for (Socket each = idle.poll(); each != null; each = idle.poll()) {
          each.close();
        }
      }
    }
  }

  /** Returns a connection that still answers, since a proxy may close an idle one. */
  private @Nullable Socket takeIdle() throws IOException {
    for (Socket each = idle.poll(); each != null; each = idle.poll()) {
      try {
        each.getOutputStream().write(PING);
        if (each.getInputStream().read() == PONG) {
          return each;
        }
      } catch (IOException _) {
        // try the next one, or connect again
      }
      each.close();
    }
    return null;
  }

  /** Both sides state the client's host and port, which JMX does not use. */
  private static void handshake(Socket socket) throws IOException {
    socket.getOutputStream().write(MANY_CALLS);
    var in = new DataInputStream(socket.getInputStream());
    if (in.read() != ACKNOWLEDGED) {
      throw new IOException("not a JMX port");
    }
    in.readUTF();
    in.readInt();
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeUTF("");
    out.writeInt(0);
    socket.setSoTimeout(0); // a frozen target may continue; JvmWatch limits the wait
  }

  /** As in section 8.3 of the RMI specification. */
  private static long hash(Method method) throws IOException, NoSuchAlgorithmException {
    MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
    var signature = new ByteArrayOutputStream();
    new DataOutputStream(signature).writeUTF(method.getName() + type.toMethodDescriptorString());
    byte[] digest = MessageDigest.getInstance("SHA-1").digest(signature.toByteArray());
    return ByteBuffer.wrap(digest).order(LITTLE_ENDIAN).getLong();
  }
}
