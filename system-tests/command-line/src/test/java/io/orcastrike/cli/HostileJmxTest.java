package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanInfo;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A JMX server without TLS that answers with an object of the test's choice. */
@Timeout(120)
class HostileJmxTest {
  private static final AtomicInteger DESERIALIZED = new AtomicInteger();

  @TempDir Path folder;
  private final AtomicInteger logins = new AtomicInteger();
  private volatile Object answer = "";
  private volatile int port;
  private Registry registry;
  private JMXConnectorServer server;

  /** What a probe reads first. */
  public interface Versioned {
    Object getSpecVersion();
  }

  private static final class Gadget implements Serializable {
    private static final long serialVersionUID = 1L;

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      DESERIALIZED.incrementAndGet();
    }
  }

  @BeforeEach
  void startServer() throws Exception {
    System.setProperty("java.rmi.server.hostname", "127.0.0.1");
    RMIServerSocketFactory loopback =
        any -> {
          ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
          port = socket.getLocalPort();
          return socket;
        };
    registry = LocateRegistry.createRegistry(0, null, loopback);
    JMXAuthenticator counting =
        credentials -> {
          logins.incrementAndGet();
          return new Subject();
        };
    Map<String, ?> environment = Map.of(JMXConnectorServer.AUTHENTICATOR, counting);
    var beans = MBeanServerFactory.newMBeanServer();
    Versioned runtime = () -> answer;
    beans.registerMBean(
        new StandardMBean(runtime, Versioned.class) {
          @Override
          protected String getClassName(MBeanInfo info) {
            return "java.lang.management.RuntimeMXBean";
          }
        },
        new ObjectName("java.lang:type=Runtime"));
    var rmi = new RMIJRMPServerImpl(0, null, loopback, environment);
    server =
        new RMIConnectorServer(new JMXServiceURL("rmi", "127.0.0.1", 0), environment, rmi, beans);
    server.start();
    registry.bind("jmxrmi", rmi.toStub());
  }

  @AfterEach
  void stopServer() throws IOException {
    server.stop();
    UnicastRemoteObject.unexportObject(registry, true);
    System.clearProperty("java.rmi.server.hostname");
  }

  @Test
  void rejectsForeignClassFromTargetButNotElsewhere() throws Exception {
    answer = new Gadget();

    assertThat(run()).contains("REJECTED", "jdk.serialFilter");
    assertThat(DESERIALIZED).hasValue(0);

    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(answer);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      assertThat(in.readObject()).isInstanceOf(Gadget.class);
    }
  }

  @Test
  void rejectsDeepAndLargeAnswers() throws Exception {
    for (int depth = 0; depth < 50; depth++) {
      answer = new Object[] {answer};
    }
    assertThat(run()).contains("REJECTED");
    answer = new long[1_000_000];
    assertThat(run()).contains("REJECTED");
  }

  @Test
  void sendsNoCredentialsIfTlsIsRequired() throws Exception {
    assertThat(run("--jvm-require-tls")).contains("TLS is required", "jmxremote.ssl=true");
    assertThat(logins).hasValue(0);
  }

  /** Returns the result of a run that watches the server. */
  private String run(String... options) throws IOException {
    Files.writeString(folder.resolve("Small.java"), Sources.body("Small", ""));
    Path out = Files.createTempDirectory(folder, "out");
    List<String> words = new ArrayList<>(List.of("run", "Small.java", "--out=" + out));
    words.add("--jvm=127.0.0.1:" + port);
    words.addAll(List.of(options));
    new TestConsole()
        .in(folder)
        .with("ORCA_JVM_USER", "me")
        .with("ORCA_JVM_PASSWORD", "s3cret")
        .run(words.toArray(String[]::new));
    return Files.readString(out.resolve("result.json"));
  }
}
