package io.orcastrike.probes.internal.jfr;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.DocPage;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.probes.JvmProbe;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real JVMs behind a forwarded port. */
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class JmxPortTest {
  private static final String JMX = " -Dcom.sun.management.jmxremote.";
  private static final String OPEN =
      "java" + JMX + "port=9010" + JMX + "ssl=false" + JMX + "authenticate=false";

  @TempDir Path folder;
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void acceptsTheAddressOfAGrpcService() {
    assertThat(JmxTarget.parse("grpc://localhost:9090").name()).isEqualTo("localhost:9090");
  }

  @Test
  void runsDocumentedRecipeBehindForwardedPort() throws Exception {
    DocPage page = DocPage.read("docs/guides/diagnosis.md");
    String run = page.block("shop:9010 --jvm-require-tls");
    int port = FreePort.find();
    Process shop = shop(page.block("keytool -genkeypair").replace("\njava ", "\nexec java "), port);

    try (Forwarder forwarder = new Forwarder(port)) {
      String orca =
          "orca() { exec java $ORCA_JAVA_OPTS '%s' $4; }".formatted(Leader.class.getName());
      Process leader =
          shell(orca + "\n" + run.replace("shop:9010", "localhost:" + forwarder.port()));

      assertThat(leader.inputReader(UTF_8).lines()).contains("pid " + shop.pid());
    }
  }

  @Test
  @Tag("machine") // repeats the recipe, with more JVMs
  void verifiesTheGivenNameAtTheAddressOfAReplica() throws Exception {
    DocPage page = DocPage.read("docs/guides/diagnosis.md");
    String run = page.block("shop:9010 --jvm-require-tls");
    String start = page.block("keytool -genkeypair").replace("dns:localhost", "ip:127.0.0.1");
    int port = FreePort.find();
    Process shop = shop(start.replace("\njava ", "\nexec java "), port);
    String orca =
        "orca() { exec java $ORCA_JAVA_OPTS '%s' $4 127.0.0.1; }\n"
            .formatted(Leader.class.getName());

    Process named = shell(orca + run.replace("shop:9010", "shop:" + port));
    assertThat(named.inputReader(UTF_8).lines()).contains("pid " + shop.pid());
    Process other = shell(orca + run.replace("shop:9010", "other:" + port));
    assertThat(other.inputReader(UTF_8).lines()).anyMatch(line -> line.contains("matching other"));
  }

  @Test
  void connectsWithoutTlsBehindForwardedPort() throws Exception {
    int port = FreePort.find();
    Process shop = shop("exec " + OPEN + JMX + "rmi.port=9010 -jar shop.jar", port);

    try (Forwarder forwarder = new Forwarder(port)) {
      assertThat(pid(JmxTarget.parse("127.0.0.1:" + forwarder.port()))).isEqualTo(shop.pid());
    }
  }

  @Test
  void connectsAgainIfProxyHasClosedIdleConnection() throws Exception {
    int port = FreePort.find();
    Process shop = shop("exec " + OPEN + JMX + "rmi.port=9010 -jar shop.jar", port);

    try (Forwarder forwarder = new Forwarder(port)) {
      var connection = JmxTarget.parse("127.0.0.1:" + forwarder.port()).connect(_ -> {});
      try (var _ = connection.connector()) {
        forwarder.disconnect();

        ObjectName runtime = new ObjectName("java.lang:type=Runtime");
        assertThat(connection.server().getAttribute(runtime, "Pid")).isEqualTo(shop.pid());
      }
    }
  }

  @Test
  void followsSecondPortOnTheGivenHost() throws Exception {
    int port = FreePort.find();
    Process shop = shop("exec " + OPEN + " -jar shop.jar", port);

    assertThat(pid(JmxTarget.parse("127.0.0.1:" + port))).isEqualTo(shop.pid());
  }

  @Test
  void attachesToProcessWhateverHostItStates() throws Exception {
    Process shop = shop("exec java -jar shop.jar", 0);

    assertThat(pid(JmxTarget.parse("" + shop.pid()))).isEqualTo(shop.pid());
  }

  @Test
  void looksUpNoUrlThatProcessStates() throws Exception {
    String url = "service:jmx:rmi:///jndi/ldap://127.0.0.1:1/gadget";
    String exports = "--add-exports java.base/jdk.internal.vm=ALL-UNNAMED";
    Process shop = shop("exec java %s -Dstated=%s -jar shop.jar".formatted(exports, url), 0);

    assertThatThrownBy(() -> pid(JmxTarget.parse("" + shop.pid()))).hasMessage("not a JMX port");
  }

  /** The probe takes no lease on its remote object, so the JMX server itself must keep it. */
  @Test
  void keepsItsConnectionThroughGarbageCollections() throws Exception {
    int port = FreePort.find();
    shop("exec " + OPEN + " -Dsun.rmi.dgc.ackTimeout=1 -jar shop.jar", port);
    JmxTarget.Connection connection = JmxTarget.parse("127.0.0.1:" + port).connect(_ -> {});

    try (JMXConnector connector = (JMXConnector) connection.connector()) {
      String id = connector.getConnectionId();
      for (int i = 0; i < 10; i++) {
        connection.server().invoke(new ObjectName("java.lang:type=Memory"), "gc", null, null);
      }
      assertThat(connector.getConnectionId()).isEqualTo(id);
    }
  }

  @Test
  void neitherDeserializesNorLogsInUnlessSecondPortIsJmx() throws Exception {
    int port = FreePort.find();
    RMIServerSocketFactory loopback =
        number -> new ServerSocket(number, 0, InetAddress.getLoopbackAddress());
    Registry registry = LocateRegistry.createRegistry(port, null, loopback);
    Impostor impostor = new Impostor();
    try {
      registry.bind("jmxrmi", UnicastRemoteObject.exportObject(impostor, 0, null, loopback));
      JmxTarget target = JmxTarget.parse("127.0.0.1:" + port).withLogin("orca", "s3cret");

      assertThatThrownBy(() -> pid(target)).hasRootCauseMessage("not a JMX port");
      assertThat(impostor.logins).hasValue(0);
      assertThat(Gadget.DESERIALIZED).hasValue(0);
    } finally {
      UnicastRemoteObject.unexportObject(impostor, true);
      UnicastRemoteObject.unexportObject(registry, true);
    }
  }

  @Test
  @Tag("machine")
  @EnabledIf("mayUnshare")
  void reportsProcessWithNetworkOfItsOwn() throws Exception {
    Process shop = shop("exec unshare -n java -jar shop.jar", 0);

    assertThatThrownBy(() -> JvmProbe.of(shop.pid()).start(new Totals()))
        .hasMessageContainingAll("a network of its own", "HOST:PORT");
  }

  static boolean mayUnshare() throws Exception {
    return new ProcessBuilder("sh", "-c", "unshare -n true").start().waitFor() == 0;
  }

  /** A process of its own, since a JVM has one trust store. */
  static final class Leader {
    public static void main(String[] arguments) throws Exception {
      JmxTarget target =
          JmxTarget.parse(arguments[0])
              .withLogin(System.getenv("ORCA_JVM_USER"), System.getenv("ORCA_JVM_PASSWORD"))
              .withTls();
      if (arguments.length > 1) {
        target = target.at(InetAddress.getAllByName(arguments[1])[0]);
      }
      System.out.println("pid " + pid(target));
    }
  }

  private static final class Impostor implements RMIServer {
    final AtomicInteger logins = new AtomicInteger();

    @Override
    public String getVersion() {
      throw new Gadget();
    }

    @Override
    public RMIConnection newClient(Object credentials) {
      logins.incrementAndGet();
      throw new Gadget();
    }
  }

  private static final class Gadget extends RuntimeException {
    private static final long serialVersionUID = 1L;
    static final AtomicInteger DESERIALIZED = new AtomicInteger();

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      DESERIALIZED.incrementAndGet();
    }
  }

  static final class Idle {
    public static void main(String[] arguments) throws Exception {
      String url = System.getProperty("stated");
      if (url != null) {
        Class<?> support = Class.forName("jdk.internal.vm.VMSupport");
        var agent = (Properties) support.getMethod("getAgentProperties").invoke(null);
        agent.setProperty("com.sun.management.jmxremote.localConnectorAddress", url);
      }
      System.out.println("started");
      System.exit(System.in.read());
    }
  }

  private static Object pid(JmxTarget target) throws Exception {
    JmxTarget.Connection connection = target.connect(_ -> {});
    try {
      return connection.server().getAttribute(new ObjectName("java.lang:type=Runtime"), "Pid");
    } finally {
      connection.connector().close();
    }
  }

  /** Starts a JVM whose stubs name a host that does not exist. */
  private Process shop(String script, int port) throws IOException {
    String idle =
        "%shost=127.0.0.1 -Djava.rmi.server.hostname=shop.invalid '%s'"
            .formatted(JMX, Idle.class.getName());
    Process shop = shell(script.replace("9010", "" + port).replace("-jar shop.jar", idle));
    List<String> before =
        shop.inputReader(UTF_8).lines().takeWhile(line -> !line.equals("started")).toList();
    assertThat(before).noneMatch(line -> line.matches("(?i).*(error|exception).*"));
    return shop;
  }

  private Process shell(String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"),
                "CLASSPATH",
                System.getProperty("java.class.path"),
                "ORCA_JVM_PASSWORD",
                "s3cret",
                "STORE_PASSWORD",
                "st0re-s3cret"));
    processes.add(builder.redirectErrorStream(true).start());
    return processes.getLast();
  }
}
