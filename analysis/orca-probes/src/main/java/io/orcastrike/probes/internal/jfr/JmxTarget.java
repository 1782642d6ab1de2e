package io.orcastrike.probes.internal.jfr;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.orcastrike.api.internal.Addresses;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.rmi.ConnectIOException;
import java.rmi.NotBoundException;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnector;
import javax.management.remote.rmi.RMIServer;
import javax.rmi.ssl.SslRMIClientSocketFactory;

/**
 * A JVM's JMX port or process id, and the way to connect to it.
 *
 * <p>Immutable.
 */
public final class JmxTarget {
  private static final Pattern PID = Pattern.compile("[1-9][0-9]{0,9}");
  private static final Pattern ADDRESS =
      Pattern.compile("([\\w.-]+|\\[[0-9a-fA-F:.]+]):([1-9][0-9]{0,4})");

  private final String host; // empty for a process
  private final long portOrPid;
  private final List<String> login;
  private final boolean requiresTls;

  /** An open connection. */
  record Connection(MBeanServerConnection server, Closeable connector) {}

  private JmxTarget(String host, long portOrPid, List<String> login, boolean requiresTls) {
    this.host = host;
    this.portOrPid = portOrPid;
    this.login = login;
    this.requiresTls = requiresTls;
  }

  /** Parses {@code HOST:PORT} or a process id. */
  public static JmxTarget parse(String text) {
    if (PID.matcher(text).matches()) {
      return new JmxTarget("", Long.parseLong(text), List.of(), false);
    }
    Matcher address = ADDRESS.matcher(text);
    if (!address.matches() || Integer.parseInt(address.group(2)) > 65_535) {
      throw new IllegalArgumentException(
          "the JVM must be HOST:PORT or a process id, "
              + (text.contains("@")
                  ? "without user and password"
                  : "was \"" + Addresses.rejected(text) + "\""));
    }
    return new JmxTarget(address.group(1), Long.parseLong(address.group(2)), List.of(), false);
  }

  /** Returns a copy that logs in. */
  public JmxTarget withLogin(String user, String password) {
    return new JmxTarget(host, portOrPid, List.of(user, password), requiresTls);
  }

  /** Returns a copy that refuses a port without TLS. */
  public JmxTarget withTls() {
    if (host.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot require TLS of %s, since the local agent has none; name its JMX port as HOST:PORT"
              .formatted(name()));
    }
    return new JmxTarget(host, portOrPid, login, true);
  }

  /** Returns {@code shop:9010} or {@code pid 4711}. */
  public String name() {
    return host.isEmpty() ? "pid " + portOrPid : host + ":" + portOrPid;
  }

  private boolean isThisProcess() {
    return host.isEmpty() && portOrPid == ProcessHandle.current().pid();
  }

  /**
   * Connects, which may block for as long as the target is frozen.
   *
   * @param remedy told before each step what to do if that step fails or hangs
   */
  @SuppressWarnings("BanJNDI") // a local agent's URL holds a stub, and names nothing to look up
  Connection connect(Consumer<String> remedy) throws IOException {
    if (isThisProcess()) {
      return new Connection(ManagementFactory.getPlatformMBeanServer(), () -> {});
    }
    Map<String, Object> environment = new HashMap<>();
    environment.put("jmx.remote.x.client.connection.check.period", 0L); // no heartbeat thread
    JMXConnector connector =
        host.isEmpty()
            ? JMXConnectorFactory.connect(attach(remedy), environment)
            : logIn(environment, remedy);
    return new Connection(connector.getMBeanServerConnection(), connector);
  }

  private JMXServiceURL attach(Consumer<String> remedy) throws IOException {
    remedy.accept(
        "name a running JVM of the same user that allows attaching (jcmd lists them),"
            + " or its JMX port as HOST:PORT");
    requireJvm();
    try {
      VirtualMachine jvm = VirtualMachine.attach(Long.toString(portOrPid));
      try {
        return new JMXServiceURL(jvm.startLocalManagementAgent());
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException e) {
      throw new IOException(e);
    }
  }

  /** Attaching sends SIGQUIT, which ends most other programs. */
  private void requireJvm() throws IOException {
    ProcessHandle process =
        ProcessHandle.of(portOrPid).orElseThrow(() -> new IOException("no such process"));
    String id = Long.toString(portOrPid);
    if (!process.info().command().orElse("").matches(".*[/\\\\]javaw?(\\.exe)?")
        && VirtualMachine.list().stream().noneMatch(jvm -> jvm.id().equals(id))) {
      throw new IOException("the process is not a JVM of this user");
    }
  }

  private JMXConnector logIn(Map<String, Object> environment, Consumer<String> remedy)
      throws IOException {
    remedy.accept(
        "check that the target is running with -Dcom.sun.management.jmxremote.port=" + portOrPid);
    if (!(lookUp() instanceof RMIServer server)) {
      throw new IOException("not a JMX port");
    }
    remedy.accept(
        ("the port answers, but refers to a second address: start the target with"
                + " -Djava.rmi.server.hostname=%s -Dcom.sun.management.jmxremote.rmi.port=%s")
            .formatted(host, portOrPid));
    if (!login.isEmpty()) {
      environment.put(JMXConnector.CREDENTIALS, login.toArray(String[]::new));
    }
    // As in JConsole: before it calls a stub, the connector checks that the stub uses TLS.
    environment.put("jmx.remote.x.check.stub", Boolean.toString(requiresTls));
    JMXConnector connector = new RMIConnector(server, environment);
    try {
      connector.connect();
    } catch (SecurityException e) {
      if (requiresTls && String.valueOf(e.getMessage()).startsWith("Expecting a ")) {
        remedy.accept(
            "start the target with a key store and -Dcom.sun.management.jmxremote.ssl=true");
        throw new IOException("TLS is required, but the port does not use it");
      }
      throw e;
    }
    return connector;
  }

  /** Asks the registry directly, since JNDI would follow any reference that it returns. */
  private Remote lookUp() throws IOException {
    int port = (int) portOrPid;
    try {
      try {
        return LocateRegistry.getRegistry(host, port).lookup("jmxrmi");
      } catch (ConnectIOException plain) {
        return lookUpWithTls(port, plain);
      }
    } catch (NotBoundException e) {
      throw new IOException("not a JMX port");
    }
  }

  private Remote lookUpWithTls(int port, IOException plain) throws IOException, NotBoundException {
    try {
      return LocateRegistry.getRegistry(host, port, new SslRMIClientSocketFactory())
          .lookup("jmxrmi");
    } catch (ConnectIOException e) {
      throw Session.isCausedBy(e, GeneralSecurityException.class) ? e : plain;
    }
  }
}
