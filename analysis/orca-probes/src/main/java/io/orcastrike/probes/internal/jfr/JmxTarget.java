package io.orcastrike.probes.internal.jfr;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.orcastrike.api.internal.Addresses;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnector;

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

  /** Returns the password, if there is one. */
  public List<String> secrets() {
    return login.stream().skip(1).toList();
  }

  private boolean isThisProcess() {
    return host.isEmpty() && portOrPid == ProcessHandle.current().pid();
  }

  /**
   * Connects, which may block for as long as the target is frozen.
   *
   * @param remedy told before each step what to do if that step fails or hangs
   */
  Connection connect(Consumer<String> remedy) throws IOException {
    if (isThisProcess()) {
      return new Connection(ManagementFactory.getPlatformMBeanServer(), () -> {});
    }
    Map<String, Object> environment = new HashMap<>();
    environment.put("jmx.remote.x.client.connection.check.period", 0L); // no heartbeat thread
    if (!host.isEmpty() && !login.isEmpty()) {
      environment.put(JMXConnector.CREDENTIALS, login.toArray(String[]::new));
    }
    JMXConnector connector =
        new RMIConnector(host.isEmpty() ? attach(remedy) : find(remedy), environment);
    connector.connect();
    return new Connection(connector.getMBeanServerConnection(), connector);
  }

  private JmxPort attach(Consumer<String> remedy) throws IOException {
    remedy.accept(
        "name a running JVM of the same user that allows attaching (jcmd lists them),"
            + " or its JMX port as HOST:PORT");
    requireJvm();
    if (hasOwnNetwork()) {
      remedy.accept("give it a JMX port, publish that, and name it as HOST:PORT");
      throw new IOException("the process has a network of its own, as in a container");
    }
    try {
      VirtualMachine jvm = VirtualMachine.attach(Long.toString(portOrPid));
      try {
        return JmxPort.ofLocalAgent(jvm.startLocalManagementAgent());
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

  /** The local agent listens in the target's network, and accepts connections only from there. */
  private boolean hasOwnNetwork() {
    try {
      return !Files.isSameFile(
          Path.of("/proc/self/ns/net"), Path.of("/proc/" + portOrPid + "/ns/net"));
    } catch (IOException notLinuxOrAnotherUser) {
      return false;
    }
  }

  private JmxPort find(Consumer<String> remedy) throws IOException {
    remedy.accept(
        "check that the target is running with -Dcom.sun.management.jmxremote.port="
            + portOrPid
            + ", or that this port is forwarded to its JMX port");
    JmxPort server = JmxPort.find(host, (int) portOrPid);
    if (requiresTls && !server.usesTls()) {
      remedy.accept(
          "start the target with a key store and -Dcom.sun.management.jmxremote.ssl=true");
      throw new IOException("TLS is required, but the port does not use it");
    }
    if (server.port() != portOrPid) {
      remedy.accept(
          ("the port answers, but refers to a second one, %s: give the target's"
                  + " -Dcom.sun.management.jmxremote.rmi.port the value of its jmxremote.port%s")
              .formatted(
                  server.port(), server.usesTls() ? ", and set jmxremote.registry.ssl=true" : ""));
      server.getVersion(); // behind a forwarded port, another program may have that number
    }
    return server;
  }
}
