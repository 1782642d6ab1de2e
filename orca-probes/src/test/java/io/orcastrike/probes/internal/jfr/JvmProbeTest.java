package io.orcastrike.probes.internal.jfr;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.probes.JvmProbe;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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

@Timeout(120)
@SuppressWarnings("try") // sessions are only closed
@DisabledOnOs(OS.WINDOWS)
class JvmProbeTest {
  private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");
  private static final String SHOP = "src/test/resources/Shop.java";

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
  @Tag("machine")
  void namesEveryFaultAndNoIdleThreadOverJmx() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Process shop = shop(jmx(port), SHOP);
    String database = "localhost:" + shop.inputReader(UTF_8).readLine();
    JvmProbe probe = JvmProbe.of("127.0.0.1:" + port);
    assertThatThrownBy(() -> probe.start(totals)).hasMessageContaining("password");
    assertThatThrownBy(() -> probe.credentials("reader", "r").start(totals))
        .hasMessageContaining("readwrite");
    List<String> expected =
        List.of(
            "waiting for a lock (Stock) in Stock.reserve",
            "waiting for a lock (ReentrantLock) in Ledger.book",
            "waiting for a connection from ConnectionPool",
            "waiting for an HTTP response in Shop.pay",
            "waiting for a response from " + database + " in Shop.query",
            "sleeping in Payments.authorize",
            "running Hasher.hash",
            "paused for garbage collection",
            "heap used after GC",
            "CPU of the process",
            "CPU of the machine");

    try (AutoCloseable ignored =
        probe
            .credentials(Map.of("ORCA_JVM_USER", "orca", "ORCA_JVM_PASSWORD", "w"), 1)
            .start(totals)) {
      assertThat(jcmd(shop, "JFR.check")).contains("duration=");
      jcmd(shop, "JFR.start"); // delivers the environment variables too
      await(() -> expected.stream().allMatch(this::isDescribed));
    }

    assertThat(expected).allMatch(this::isDescribed);
    assertThat(totals.descriptions.toString())
        .doesNotContain("Shop.idle", "answerSlowly", "s3cret");
    assertThat(totals.warnings).noneMatch(warning -> warning.contains("virtual"));
    assertThat(totals.lastPause).isBetween(Instant.now().minusSeconds(60), Instant.now());
    await(() -> !jcmd(shop, "JFR.check").contains("duration="));
    assertThat(jcmd(shop, "JFR.check")).doesNotContain("duration=");
  }

  @Test
  @Tag("machine")
  void warnsOfVirtualThreadsAndLeavesFrozenTarget() throws Exception {
    Process shop = shop(List.of(), SHOP, "virtual");
    shop.inputReader(UTF_8).readLine();
    List<Path> before = chunkFolders();

    try (AutoCloseable ignored = JvmProbe.of(shop.pid()).start(totals)) {
      await(() -> totals.warnings.toString().contains("virtual"));
      List<Path> own = chunkFolders().stream().filter(path -> !before.contains(path)).toList();
      assertThat(Files.getPosixFilePermissions(own.getFirst()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      start(List.of("sh", "-c", "kill -STOP " + shop.pid())).waitFor();
    }

    assertThat(totals.warnings)
        .anyMatch(warning -> warning.contains("virtual threads"))
        .anyMatch(warning -> warning.contains("did not arrive"));
    assertThat(chunkFolders()).isSubsetOf(before);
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
        "-Djava.rmi.server.hostname=127.0.0.1");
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

  private static List<Path> chunkFolders() throws IOException {
    String prefix = "orca-jfr-" + ProcessHandle.current().pid() + "-";
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files.filter(path -> path.getFileName().toString().startsWith(prefix)).toList();
    }
  }

  /** Gives up silently, so that the assertion that follows shows what is missing. */
  private static void await(BooleanSupplier condition) {
    Instant deadline = Instant.now().plusSeconds(45);
    while (!condition.getAsBoolean() && Instant.now().isBefore(deadline)) {
      LockSupport.parkNanos(100_000_000);
    }
  }
}
