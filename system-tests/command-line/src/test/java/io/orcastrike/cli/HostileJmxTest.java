package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.iterations;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.probes.JvmProbe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanInfo;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.MBeanServerForwarder;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A JMX server without TLS that answers with an object of the test's choice. */
@Timeout(120)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class HostileJmxTest {
  private static final AtomicInteger DESERIALIZED = new AtomicInteger();

  @TempDir Path folder;
  private final AtomicInteger logins = new AtomicInteger();
  private final TestConsole console = new TestConsole();
  private volatile Object answer = "";
  private volatile int port;
  private Path out;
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
        _ -> {
          ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
          port = socket.getLocalPort();
          return socket;
        };
    registry = LocateRegistry.createRegistry(0, null, loopback);
    JMXAuthenticator counting =
        _ -> {
          logins.incrementAndGet();
          return null;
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
    Plan plan = Plan.named("small").load("once", iterations(1)).scenario("idle", _ -> {}).build();
    Orca.Builder library = Orca.test(() -> _ -> plan);

    assertThat(library.probe(JvmProbe.of("127.0.0.1:" + port)).start().await().warnings())
        .anyMatch(warning -> warning.contains("REJECTED"));
    assertThat(run()).contains("REJECTED", "more than JMX needs");
    assertThat(DESERIALIZED).hasValue(0);
    assertThat(ObjectInputFilter.Config.getSerialFilter()).isNull();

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
  void rejectsEndlessText() throws Exception {
    answer = "x".repeat(101 << 20);

    assertThat(run()).contains("an answer exceeds 100 MB");
  }

  @Test
  void dialsNoAddressThatAnAnswerNames() throws Exception {
    AtomicInteger accepted = new AtomicInteger();
    RMIServerSocketFactory counting =
        _ ->
            new ServerSocket(0, 0, InetAddress.getLoopbackAddress()) {
              @Override
              public Socket accept() throws IOException {
                Socket socket = super.accept();
                accepted.incrementAndGet();
                return socket;
              }
            };
    var elsewhere = new RMIJRMPServerImpl(0, null, null, null);
    answer = UnicastRemoteObject.exportObject(elsewhere, 0, null, counting);
    try {
      String result = run();

      assertThat(accepted).hasValue(0);
      assertThat(result).contains("REJECTED");
    } finally {
      UnicastRemoteObject.unexportObject(elsewhere, true);
    }
  }

  @Test
  void showsNoControlCharactersOfTheTarget() throws Exception {
    answer = "<script>hostile\033]0;title\007.";

    run();

    assertThat(console.out() + console.err()).contains("hostile").doesNotContain("\033", "\007");
    assertThat(out.resolve("report.html"))
        .content(UTF_8)
        .contains("hostile")
        .doesNotContain("<script>hostile");
  }

  @Test
  void showsNoPasswordOrCiCommandOfTheTarget() throws Exception {
    answer = "wrong password s3cret\n::error::forged ##[error]forged";

    assertThat(run() + console.out() + console.err())
        .contains("wrong password ***")
        .doesNotContain("s3cret", "##[")
        .doesNotContainPattern("(?m)^\\s*::");
  }

  /** The JDK downloads events on a thread of its own, which does not catch such an exception. */
  @Test
  @Tag("machine")
  void printsNoExceptionOfTheTarget() throws Exception {
    AtomicInteger thrown = new AtomicInteger();
    InvocationHandler failing =
        (_, method, arguments) -> {
          if (method.getName().equals("invoke") && arguments[1].equals("readStream")) {
            thrown.incrementAndGet();
            throw new IllegalStateException("\033]0;title\007");
          }
          try {
            return method.getDeclaringClass() == MBeanServerForwarder.class
                ? null
                : method.invoke(ManagementFactory.getPlatformMBeanServer(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Class<?>[] types = {MBeanServerForwarder.class};
    server.setMBeanServerForwarder(
        (MBeanServerForwarder) Proxy.newProxyInstance(null, types, failing));
    List<Throwable> printed = new CopyOnWriteArrayList<>();
    var before = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((_, e) -> printed.add(e));
    try {
      run();
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(before);
    }

    assertThat(thrown).hasValue(1);
    assertThat(printed).isEmpty();
  }

  @Test
  void sendsNoCredentialsIfTlsIsRequired() throws Exception {
    assertThat(run("--jvm-require-tls")).contains("TLS is required", "jmxremote.ssl=true");
    assertThat(logins).hasValue(0);
  }

  /** Returns the result of a run that watches the server. */
  private String run(String... options) throws IOException {
    Files.writeString(folder.resolve("Small.java"), Sources.body("Small", ""));
    out = Files.createTempDirectory(folder, "out");
    List<String> words = new ArrayList<>(List.of("run", "Small.java", "--out=" + out));
    words.add("--jvm=127.0.0.1:" + port);
    words.addAll(List.of(options));
    console
        .in(folder)
        .with("ORCA_JVM_USER", "me")
        .with("ORCA_JVM_PASSWORD", "s3cret")
        .run(words.toArray(String[]::new));
    return Files.readString(out.resolve("result.json"));
  }
}
