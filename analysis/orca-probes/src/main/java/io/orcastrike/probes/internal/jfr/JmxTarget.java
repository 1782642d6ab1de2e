package io.orcastrike.probes.internal.jfr;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.orcastrike.api.Target;
import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.system.Listeners;
import io.orcastrike.probes.internal.replica.Instances;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnector;

/**
 * A JVM's JMX port, process id or URL, and the way to connect to it.
 *
 * <p>Immutable.
 */
public final class JmxTarget {
  private static final Pattern PID = Pattern.compile("[1-9][0-9]{0,9}");
  private static final Pattern ADDRESS =
      Pattern.compile("([\\w.-]+|\\[[0-9a-fA-F:.]+]):([1-9][0-9]{0,4})");

  private static final Pattern URL = Pattern.compile("(?i)(https?|grpc)://.*");

  /** Where the JVM is. */
  private sealed interface Location {}

  private record Jmx(JmxHost host, int port, Instances instances) implements Location {}

  private record Pid(long id) implements Location {}

  private record Service(Target address) implements Location {}

  private final Location location;
  private final List<String> login;
  private final boolean requiresTls;

  /** An open connection. */
  record Connection(MBeanServerConnection server, Closeable connector) {}

  private JmxTarget(Location location, List<String> login, boolean requiresTls) {
    this.location = location;
    this.login = login;
    this.requiresTls = requiresTls;
  }

  /** Parses the URL of a service, {@code [dns+|one+]HOST:PORT} of JMX, or a process id. */
  public static JmxTarget parse(String text) {
    return new JmxTarget(location(text), List.of(), false);
  }

  private static Location location(String text) {
    if (PID.matcher(text).matches()) {
      return new Pid(Long.parseLong(text));
    }
    if (URL.matcher(text).matches()) {
      return new Service(Target.of(text));
    }
    Instances instances = Instances.of(text);
    Matcher address = ADDRESS.matcher(instances.strip(text));
    if (!address.matches() || Integer.parseInt(address.group(2)) > 65_535) {
      throw new IllegalArgumentException(
          (instances != Instances.UNKNOWN
                  ? "after dns+ or one+, a JVM must be HOST:PORT, "
                  : "the JVM must be a URL, HOST:PORT or a process id, ")
              + (text.contains("@")
                  ? "without user and password"
                  : "was \"" + Addresses.rejected(text) + "\""));
    }
    return new Jmx(new JmxHost(address.group(1)), Integer.parseInt(address.group(2)), instances);
  }

  /** Returns a copy that logs in. */
  public JmxTarget withLogin(String user, String password) {
    return new JmxTarget(location, List.of(user, password), requiresTls);
  }

  /** Returns a copy that refuses a port without TLS. */
  public JmxTarget withTls() {
    if (!(location instanceof Jmx)) {
      throw new IllegalArgumentException(
          "cannot require TLS of %s, since the local agent has none; name its JMX port as HOST:PORT"
              .formatted(name()));
    }
    return new JmxTarget(location, login, true);
  }

  /** Returns the host of a JMX port; empty for a process on this machine. */
  public Optional<String> host() {
    return location instanceof Jmx jmx ? Optional.of(jmx.host().name()) : Optional.empty();
  }

  /** Returns what the addresses of the {@link #host} stand for. */
  public Instances instances() {
    return location instanceof Jmx jmx ? jmx.instances() : Instances.ONE;
  }

  /** Returns a copy for one address of the {@link #host}. */
  public JmxTarget at(InetAddress replica) {
    Jmx all = (Jmx) location;
    JmxHost one = new JmxHost(all.host().name(), Optional.of(replica));
    return new JmxTarget(new Jmx(one, all.port(), Instances.ONE), login, requiresTls);
  }

  /** Returns {@code shop:9010} or {@code pid 4711}. A service has the host and port of its URL. */
  public String name() {
    return switch (location) {
      case Jmx jmx -> jmx.host().shown() + ":" + jmx.port();
      case Pid(long id) -> "pid " + id;
      case Service(Target address) -> address.toString();
    };
  }

  /** Returns the password, if there is one. */
  public List<String> secrets() {
    return login.stream().skip(1).toList();
  }

  /** Tells whether it is a process id whose process has ended, so that no JVM can follow. */
  boolean hasEnded() {
    // Until its parent has waited for it, the process still exists, but without a command.
    return location instanceof Pid(long id) && command(id).isEmpty();
  }

  /**
   * Connects, which may block for as long as the target is frozen.
   *
   * @param remedy told before each step what to do if that step fails or hangs
   */
  Connection connect(Consumer<String> remedy) throws IOException {
    return switch (location) {
      case Jmx jmx -> open(find(jmx.host(), jmx.port(), remedy), login);
      case Pid(long id) -> openProcess(id, remedy);
      case Service(Target address) -> openProcess(listener(address, remedy), remedy);
    };
  }

  private static Connection openProcess(long pid, Consumer<String> remedy) throws IOException {
    return pid == ProcessHandle.current().pid()
        ? new Connection(ManagementFactory.getPlatformMBeanServer(), () -> {})
        : open(attach(pid, remedy), List.of());
  }

  private static Connection open(JmxPort port, List<String> login) throws IOException {
    Map<String, Object> environment = new HashMap<>();
    environment.put("jmx.remote.x.client.connection.check.period", 0L); // no heartbeat thread
    if (!login.isEmpty()) {
      environment.put(JMXConnector.CREDENTIALS, login.toArray(String[]::new));
    }
    JMXConnector connector = new RMIConnector(port, environment);
    connector.connect();
    return new Connection(connector.getMBeanServerConnection(), connector);
  }

  /** Returns the id of the JVM that listens on a service's port. */
  private static long listener(Target service, Consumer<String> remedy) throws IOException {
    remedy.accept("if the service runs on Java, open its JMX port and name that as HOST:PORT");
    InetAddress host = InetAddress.getByName(service.host());
    if (!host.isLoopbackAddress() && NetworkInterface.getByInetAddress(host) == null) {
      throw new IOException("a URL can only name a JVM on this machine");
    }
    Set<Long> found = Listeners.on(service.port());
    if (found.isEmpty()) {
      throw new IOException(
          "no process of this user listens on port %s, so check the port, and whether the service is down, runs in a container or belongs to another user"
              .formatted(service.port()));
    }
    if (found.stream().noneMatch(JmxTarget::isJvm)) {
      throw new IOException(
          "port %s belongs to %s, which is not a JVM of this user"
              .formatted(
                  service.port(), command(Collections.min(found)).orElse("another process")));
    }
    if (found.size() > 1) {
      remedy.accept("name one by its process id (jcmd lists them)");
      throw new IOException("several processes listen on port " + service.port());
    }
    return Collections.min(found);
  }

  private static JmxPort attach(long pid, Consumer<String> remedy) throws IOException {
    remedy.accept(
        "name a running JVM of the same user by its URL or its process id"
            + " (jcmd lists them); or name its JMX port as HOST:PORT");
    if (ProcessHandle.of(pid).isEmpty()) {
      throw new IOException("no such process");
    }
    if (!isJvm(pid)) { // attaching sends SIGQUIT, which ends most other programs
      throw new IOException("the process is not a JVM of this user");
    }
    if (hasOwnNetwork(pid)) {
      remedy.accept("give it a JMX port, publish that, and name it as HOST:PORT");
      throw new IOException("the process has a network of its own, as in a container");
    }
    remedy.accept(
        "check that the JVM is neither frozen nor overloaded, and allows attaching; or name its JMX"
            + " port as HOST:PORT");
    try {
      VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
      try {
        return JmxPort.ofLocalAgent(jvm.startLocalManagementAgent());
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException e) {
      throw new IOException(e);
    }
  }

  private static boolean isJvm(long pid) {
    return command(pid).orElse("").matches(".*[/\\\\]javaw?(\\.exe)?")
        || VirtualMachine.list().stream().anyMatch(jvm -> jvm.id().equals(Long.toString(pid)));
  }

  private static Optional<String> command(long pid) {
    return ProcessHandle.of(pid).flatMap(process -> process.info().command());
  }

  /** The local agent listens in the target's network, and accepts connections only from there. */
  private static boolean hasOwnNetwork(long pid) {
    try {
      return !Files.isSameFile(Path.of("/proc/self/ns/net"), Path.of("/proc/" + pid + "/ns/net"));
    } catch (IOException _) {
      return false;
    }
  }

  private JmxPort find(JmxHost host, int port, Consumer<String> remedy) throws IOException {
    remedy.accept(
        "check that the target is running with -Dcom.sun.management.jmxremote.port="
            + port
            + ", or that this port is forwarded to its JMX port");
    JmxPort server = JmxPort.find(host, port);
    if (requiresTls && !server.usesTls()) {
      remedy.accept(
          "start the target with a key store and -Dcom.sun.management.jmxremote.ssl=true");
      throw new IOException("TLS is required, but the port does not use it");
    }
    if (server.port() != port) {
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
