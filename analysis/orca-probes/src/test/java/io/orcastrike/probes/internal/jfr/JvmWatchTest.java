package io.orcastrike.probes.internal.jfr;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.probes.JvmProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real JVMs that restart, end, or are slow to answer. */
@Tag("machine")
@Timeout(180)
@DisabledOnOs(OS.WINDOWS)
class JvmWatchTest {
  private static final String JMX = "-Dcom.sun.management.jmxremote.";

  @TempDir Path folder;
  private final Totals totals = new Totals();
  private final List<Process> processes = new ArrayList<>();
  private final int port = FreePort.find();

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  /** A JVM that shuts down ends its recording before its connection, unlike one that is killed. */
  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:", "127.0.0.1:"})
  void followsAShutdownAndAKill(String prefix) throws Exception {
    Process first = jvm();

    try (var _ = JvmProbe.of(prefix + port).start(totals)) {
      first.toHandle().destroy();
      first.waitFor();
      Process second = jvm();
      awaitDump();
      second.destroyForcibly().waitFor();
      jvm();
      awaitDump();
    }

    assertThat(totals.warnings).isEqualTo(totals.misses);
    assertThat(totals.misses).singleElement().asString().startsWith("the JVM restarted 2 times");
    assertThat(totals.leastCount).isGreaterThan(-1e6); // a JVM's start allocates far more
  }

  @Test
  void followsOneOfTwoReplicas() throws Exception {
    Process restarting = jvm();
    Totals other = new Totals();
    int otherPort = FreePort.find();
    start(jmx(otherPort));
    InetAddress address = InetAddress.getByName("127.0.0.1");

    try (var _ =
            JvmWatch.start(
                JmxTarget.parse("dns+shop:" + port).at(address), true, List.of(), totals);
        var _ = JvmProbe.of("127.0.0.1:" + otherPort).start(other)) {
      restarting.destroyForcibly().waitFor();
      jvm();
      awaitDump();
    }

    assertThat(totals.misses).singleElement().asString().startsWith("the JVM restarted, and");
    assertThat(other.warnings).isEmpty();
  }

  @Test
  void saysThatTheServiceDidNotReturn() throws Exception {
    assertThat(warningAfterKill(jvm(), "http://127.0.0.1:" + port))
        .startsWith("lost the connection at")
        .contains("could not connect again", "costs per iteration are unknown");
  }

  @Test
  void saysThatAProcessIdCannotBeFollowed() throws Exception {
    Process jvm = jvm();

    assertThat(warningAfterKill(jvm, "" + jvm.pid()))
        .startsWith("the process ended at")
        .endsWith("name the JVM by its URL or its JMX port");
  }

  private String warningAfterKill(Process jvm, String target) throws Exception {
    try (var _ = JvmProbe.of(target).start(totals)) {
      jvm.destroyForcibly().waitFor();
      JvmProbeTest.await(JvmWatchTest::isRetrying);
    }
    assertThat(totals.warnings).hasSize(1).isEqualTo(totals.misses);
    return totals.misses.getFirst();
  }

  /** Tells whether the probe has noticed the loss: it waits for its next attempt, or has ended. */
  private static boolean isRetrying() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .noneMatch(frame -> frame.getMethodName().equals("connectAndRecord"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:", "127.0.0.1:"})
  void keepsTryingWhileTheJvmIsFrozen(String prefix) throws Exception {
    Process jvm = jvm();
    signal("STOP", jvm);

    try (var _ = JvmProbe.of(prefix + port).start(totals)) {
      signal("CONT", jvm);
      awaitDump();
    }

    assertThat(totals.warnings)
        .containsExactly("no answer within 13 s, so the first seconds may be missing");
  }

  @Test
  void doesNotAskForAnotherJavaIfNothingAnswers() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      JvmProbe.of("127.0.0.1:" + silent.getLocalPort()).start(totals).close();
    }

    assertThat(totals.warnings.getLast()).startsWith("no data: no answer").doesNotContain("17");
  }

  @Test
  void asksForFlightRecorderIfItIsMissing() throws Exception {
    List<String> flags = new ArrayList<>(jmx(port));
    flags.add("--limit-modules=jdk.management.agent,jdk.management");
    start(flags);

    assertThatThrownBy(() -> JvmProbe.of("127.0.0.1:" + port).start(totals))
        .hasMessageContainingAll("not available", "Java 17 or newer with the module");
  }

  /** Waits for a dump of a JVM that has just started, since its predecessor can give none. */
  private void awaitDump() {
    int before = totals.dumps.size();
    JvmProbeTest.await(() -> totals.dumps.size() > before + 5);
    assertThat(totals.dumps).hasSizeGreaterThan(before + 5);
  }

  private static void signal(String name, Process jvm) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + jvm.pid()).start().waitFor();
  }

  /** Starts a JVM whose JMX port also serves as the port of its URL. */
  private Process jvm() throws IOException {
    return start(jmx(port));
  }

  private static List<String> jmx(int port) {
    return List.of(
        JMX + "host=127.0.0.1",
        JMX + "port=" + port,
        JMX + "ssl=false",
        JMX + "authenticate=false");
  }

  private Process start(List<String> flags) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder));
    command.addAll(flags);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), JmxPortTest.Idle.class.getName()));
    Process jvm =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    processes.add(jvm);
    assertThat(jvm.inputReader(UTF_8).readLine()).isEqualTo("started");
    return jvm;
  }
}
