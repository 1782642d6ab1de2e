package io.orcastrike.probes.internal.jfr;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.replica.Instances;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class JvmProbeTest {
  private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");
  private static final String SHOP = "src/test/resources/Shop.java";

  private static final String ALLOCATOR = "src/test/resources/Allocator.java";

  @TempDir Path folder;
  private final Totals totals = new Totals();
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void rejectsBadTargetsWithoutPrintingPassword() {
    for (String target : List.of("shop", "shop:0", "shop:65536", "0", "me:s3cret@shop:1")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> JvmProbe.of(target))
          .withMessageContaining("HOST:PORT")
          .withMessageNotContaining("s3cret");
    }
    assertThat(JvmProbe.of("[::1]:9010").name()).isEqualTo("[::1]:9010");
  }

  @Test
  void hasReplicasOnlyIfAsked() {
    assertThat(JmxTarget.parse("shop:9010").instances()).isEqualTo(Instances.UNKNOWN);
    assertThat(JmxTarget.parse("one+shop:9010").instances()).isEqualTo(Instances.ONE);
    assertThat(JmxTarget.parse("dns+shop:9010").withTls())
        .returns(Instances.EACH, JmxTarget::instances)
        .returns("shop:9010", JmxTarget::name);
    assertThatThrownBy(() -> JvmProbe.of("dns+http://shop:8080"))
        .hasMessageContaining("must be HOST:PORT");
  }

  @Test
  void rejectsPatternForPackage() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JvmProbe.of(4711).packages("com.acme", "org.acme.*"))
        .withMessageContaining("org.acme.*");
  }

  @Test
  void namesFlagForClosedPort() {
    assertThatThrownBy(() -> JvmProbe.of("127.0.0.1:1").start(totals))
        .hasMessageContaining("-Dcom.sun.management.jmxremote.port=1");
  }

  @Test
  void doesNotSignalOtherPrograms() throws IOException {
    Process cat = start(List.of("cat"));

    assertThatThrownBy(() -> JvmProbe.of(cat.pid()).start(totals))
        .hasMessageContaining("not a JVM");
    assertThat(cat.isAlive()).isTrue();
  }

  @Test
  void explainsAUrlWithoutALocalJvm() {
    assertThatThrownBy(() -> JvmProbe.of("http://192.0.2.1:8080").start(totals))
        .hasMessageContainingAll("on this machine", "HOST:PORT");
    assertThatThrownBy(() -> JvmProbe.of("http://localhost:1/shop").start(totals))
        .hasMessageContainingAll("listens on port 1,", "HOST:PORT");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JvmProbe.of("http://me:s3cret@localhost:8080"))
        .withMessageNotContaining("s3cret");
  }

  @Test
  @Tag("machine")
  void findsTheJvmBehindAUrl() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    shop(jmx(port), SHOP).inputReader(UTF_8).readLine(); // any port that it listens on will do

    try (AutoCloseable _ = JvmProbe.of("http://localhost:" + port).start(totals)) {
      await(() -> isDescribed("live heap"));
    }

    assertThat(isDescribed("live heap")).isTrue();
  }

  @Test
  @Tag("machine")
  void recordsRequestsAndSeriesOverJmx() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Process shop = shop(jmx(port), SHOP);
    shop.inputReader(UTF_8).readLine();
    JvmProbe probe = JvmProbe.of("127.0.0.1:" + port);
    assertThatThrownBy(() -> probe.start(totals)).hasMessageContaining("password");
    assertThatThrownBy(() -> probe.credentials("reader", "r").start(totals))
        .hasMessageContaining("readwrite");
    List<String> expected =
        List.of(
            "live heap",
            "platform threads",
            "open files",
            "paused for garbage collection",
            "heap used after GC",
            "CPU of the process",
            "CPU of the machine");

    try (AutoCloseable _ =
        probe
            .credentials(Map.of("ORCA_JVM_USER", "orca", "ORCA_JVM_PASSWORD", "w"), 1)
            .start(totals)) {
      assertThat(jcmd(shop, "JFR.check")).contains("duration=");
      jcmd(shop, "JFR.start"); // delivers the environment variables too
      await(() -> expected.stream().allMatch(this::isDescribed) && totals.pauses.size() > 3);
    }

    assertThat(expected).allMatch(this::isDescribed);
    assertThat(totals.descriptions.toString()).doesNotContain("s3cret");
    assertThat(totals.dumps.stream().flatMap(dump -> dump.threads().keySet().stream()))
        .noneMatch(thread -> thread.site().method().equals("Shop.loop"))
        .anyMatch(
            thread ->
                thread.description().equals("waiting for a lock (Stock)")
                    && thread.root().site().label().equals("Stock.reserve (line 57)"));
    assertThat(totals.pauses).hasSizeGreaterThan(3).allMatch(Duration::isPositive);
    assertThat(totals.warnings).noneMatch(warning -> warning.contains("virtual"));
    assertThat(totals.lastPause).isBetween(Instant.now().minusSeconds(60), Instant.now());
    await(() -> !jcmd(shop, "JFR.check").contains("duration="));
    assertThat(jcmd(shop, "JFR.check")).doesNotContain("duration=");
  }

  @Test
  @Tag("machine")
  void takesNoDumpsWithoutSamplingAndLeavesFrozenTarget() throws Exception {
    Process shop = shop(List.of(), SHOP);
    shop.inputReader(UTF_8).readLine();
    List<Path> before = chunkFolders();

    try (AutoCloseable _ = JvmProbe.of(shop.pid()).withoutSampling().start(totals)) {
      await(() -> totals.sums.containsKey("jfr_machine_cpu"));
      List<Path> own = chunkFolders().stream().filter(path -> !before.contains(path)).toList();
      assertThat(Files.getPosixFilePermissions(own.getFirst()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      start(List.of("sh", "-c", "kill -STOP " + shop.pid())).waitFor();
    }

    assertThat(totals.dumps).isEmpty();
    assertThat(totals.warnings).anyMatch(warning -> warning.contains("has not answered for"));
    assertThat(chunkFolders()).isSubsetOf(before);
  }

  @Test
  @Tag("machine")
  void countsBytesAndProcessorTimeAndFindsMethodInDeepStack() throws Exception {
    Process jvm = shop(List.of(), ALLOCATOR);
    jvm.inputReader(UTF_8).readLine();
    double millis;

    try (AutoCloseable _ = JvmProbe.of(jvm.pid()).start(totals)) {
      millis = allocate(jvm);
    }

    assertThat(totals.counts.get("allocatedBytes")).isCloseTo(200e6, withinPercentage(1));
    assertThat(totals.counts.get("processorMillis")).isBetween(millis, 1.5 * millis + 100);
    assertThat(totals.sampled.get("allocatedBytes Allocator.copy"))
        .isGreaterThan(0.9 * sampledBytes());
    assertThat(totals.warnings).isEmpty();
  }

  @Test
  @Tag("machine")
  void namesOptionIfStacksAreCut() throws Exception {
    Process jvm = shop(List.of("-XX:FlightRecorderOptions:stackdepth=64"), ALLOCATOR);
    jvm.inputReader(UTF_8).readLine();

    try (AutoCloseable _ = JvmProbe.of(jvm.pid()).start(totals)) {
      for (int round = 0; round < 5; round++) {
        allocate(jvm);
      }
    }

    assertThat(totals.warnings)
        .singleElement()
        .asString()
        .contains("-XX:FlightRecorderOptions:stackdepth=");
  }

  @Test
  @Tag("machine")
  void recordsWhereVirtualThreadWasPinned() throws Exception {
    Process jvm = shop(List.of(), "src/test/resources/Pinner.java");
    jvm.inputReader(UTF_8).readLine();

    try (AutoCloseable _ = JvmProbe.of(jvm.pid()).start(totals)) {
      jvm.getOutputStream().write(1);
      jvm.getOutputStream().flush();
      await(() -> !totals.pinned.isEmpty());
    }

    assertThat(totals.pinned)
        .extracting(Site::label, Site::outsideCaller)
        .contains(tuple("Rates.fetch (line 19)", "Pinner.quote (line 11)"));
  }

  @Test
  @Tag("machine")
  void measuresNoCostsInItsOwnJvm() throws Exception {
    JvmProbe.of(ProcessHandle.current().pid()).start(totals).close();

    assertThat(totals.counts).isEmpty();
    assertThat(totals.warnings).anyMatch(warning -> warning.contains("would include Orca's own"));
  }

  private static double allocate(Process allocator) throws IOException {
    allocator.getOutputStream().write(1);
    allocator.getOutputStream().flush();
    return Double.parseDouble(allocator.inputReader(UTF_8).readLine());
  }

  private double sampledBytes() {
    return totals.sampled.entrySet().stream()
        .filter(each -> each.getKey().startsWith("allocatedBytes"))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  @Test
  @Tag("machine")
  void recordsZeroUntilTheRecordingIsStopped() throws Exception {
    Path idle =
        Files.writeString(
            folder.resolve("Idle.java"),
            "class Idle { public static void main(String[] a) throws Exception {"
                + " System.out.println(); System.in.read(); } }");
    Process jvm = shop(List.of(), idle.toString());
    jvm.inputReader(UTF_8).readLine();
    List<Path> before = chunkFolders();

    try (AutoCloseable _ = JvmProbe.of(jvm.pid()).start(totals)) {
      await(() -> totals.sums.containsKey("jfr_machine_cpu"));
      jcmd(jvm, "JFR.stop name=1");
      await(() -> before.containsAll(chunkFolders()));
    }

    assertThat(totals.warnings).anyMatch(warning -> warning.contains("ended early"));
    assertThat(totals.sums)
        .containsEntry("threads_lock_wait", 0.0)
        .containsEntry("jfr_gc_stall", 0.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "tls", "tlsRegistry"})
  @Tag("machine")
  void logsInOnlyWithTlsIfRequired(String mode) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Path keys = folder.resolve("keys.p12");
    List<String> keytool = new ArrayList<>(List.of(BIN.resolve("keytool").toString(), "-keystore"));
    keytool.add(keys.toString());
    keytool.addAll(
        List.of(
            "-storepass secret -genkeypair -keyalg EC -dname CN=shop -ext san=ip:127.0.0.1"
                .split(" ")));
    start(keytool).waitFor();
    List<String> flags = new ArrayList<>(jmx(port));
    flags.add("-Dcom.sun.management.jmxremote.ssl=" + !mode.equals("plain"));
    flags.add("-Dcom.sun.management.jmxremote.registry.ssl=" + mode.equals("tlsRegistry"));
    flags.addAll(
        List.of("-Djavax.net.ssl.keyStore=" + keys, "-Djavax.net.ssl.keyStorePassword=secret"));
    shop(flags, SHOP).inputReader(UTF_8).readLine();

    Process leader =
        shop(
            List.of(
                "-cp",
                System.getProperty("java.class.path"),
                "-Djavax.net.ssl.trustStore=" + keys,
                "-Djavax.net.ssl.trustStorePassword=secret"),
            TlsLeader.class.getName(),
            "127.0.0.1:" + port);

    boolean isPlain = mode.equals("plain");
    assertThat(leader.inputReader(UTF_8).readLine())
        .startsWith(isPlain ? "TLS is required" : "Invalid username or password");
    assertThat(leader.inputReader(UTF_8).readLine())
        .startsWith(isPlain ? "TLS is required" : "recorded, warnings: []");
  }

  /** A process of its own, since a JVM has one trust store. */
  static final class TlsLeader {
    public static void main(String[] arguments) throws Exception {
      watch(JvmProbe.of(arguments[0]).requireTls().credentials("orca", "wrong"));
      watch(JvmProbe.of(arguments[0]).credentials("orca", "w").requireTls());
    }

    private static void watch(JvmProbe probe) throws Exception {
      Totals totals = new Totals();
      try (AutoCloseable _ = probe.start(totals)) {
        await(() -> totals.sums.containsKey("jfr_machine_cpu"));
        System.out.println(
            totals.sums.isEmpty() ? "nothing" : "recorded, warnings: " + totals.warnings);
      } catch (IOException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  @Test
  void cannotRequireTlsOfProcess() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JvmProbe.of(4711).requireTls())
        .withMessageContaining("HOST:PORT");
  }

  private boolean isDescribed(String start) {
    return totals.descriptions.values().stream().anyMatch(text -> text.startsWith(start));
  }

  private List<String> jmx(int port) throws IOException {
    Path passwords = Files.writeString(folder.resolve("passwords"), "orca w\nreader r\n");
    Files.setPosixFilePermissions(passwords, PosixFilePermissions.fromString("rw-------"));
    Path access = Files.writeString(folder.resolve("access"), "orca readwrite\nreader readonly\n");
    String jmx = "-Dcom.sun.management.jmxremote.";
    return List.of(
        jmx + "port=" + port,
        jmx + "host=127.0.0.1",
        jmx + "ssl=false",
        jmx + "password.file=" + passwords,
        jmx + "access.file=" + access,
        "-Djava.rmi.server.hostname=shop.invalid");
  }

  private Process shop(List<String> flags, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(BIN.resolve("java").toString()));
    command.addAll(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder));
    command.addAll(flags);
    command.addAll(List.of(arguments));
    return start(command);
  }

  private String jcmd(Process jvm, String command) {
    try {
      Process jcmd = start(List.of(BIN.resolve("jcmd").toString(), "" + jvm.pid(), command));
      return new String(jcmd.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("SHOP_PASSWORD", "s3cret");
    Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    processes.add(process);
    return process;
  }

  private static List<Path> chunkFolders() {
    String prefix = "orca-jfr-" + ProcessHandle.current().pid() + "-";
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files.filter(path -> path.getFileName().toString().startsWith(prefix)).toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Gives up silently, so that the assertion that follows shows what is missing. */
  static void await(BooleanSupplier condition) {
    Instant deadline = Instant.now().plusSeconds(45);
    while (!condition.getAsBoolean() && Instant.now().isBefore(deadline)) {
      LockSupport.parkNanos(100_000_000);
    }
  }
}
