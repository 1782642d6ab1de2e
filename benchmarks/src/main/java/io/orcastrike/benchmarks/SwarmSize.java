package io.orcastrike.benchmarks;

import static io.orcastrike.api.LoadProfile.users;

import com.sun.management.OperatingSystemMXBean;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.io.BufferedReader;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a swarm's size costs its leader: one leader with a journal, a real Redis, and 10 to 1,000
 * {@link SimulatedDrones} in a process of their own, each of which sends its series once a second.
 * It prints the leader's share of a processor, by how much its figures are behind, and its
 * processor time for each series and second that it has merged. A redis-server is needed.
 */
public final class SwarmSize {
  private static final int SECONDS = 75;

  /** Until then, the JIT compiler can take more processor time than the leader. */
  private static final int SKIPPED = 55;

  private SwarmSize() {}

  static Plan plan(int seconds) {
    return Plan.named("swarm")
        .load("load", users(1_000).hold(Duration.ofSeconds(seconds)))
        .scenario("scenario", _ -> {})
        .build();
  }

  /** Looks at how the run stands, once a second. */
  private static final class View implements ResultSink {
    private final OperatingSystemMXBean system =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final List<Sample> samples = new ArrayList<>();

    /** How the run stood at some time. A snapshot is one second of one drone. */
    private record Sample(double seconds, double behind, double cpuSeconds, long snapshots) {}

    @Override
    public String name() {
      return "view";
    }

    @Override
    public void progressed(Progress progress) {
      if (progress.elapsed().toSeconds() < SKIPPED
          || progress.state() != Progress.State.RUNNING
          || progress.recent().isEmpty()) {
        return;
      }
      double seconds = progress.elapsed().toMillis() / 1e3;
      samples.add(
          new Sample(
              seconds,
              seconds - progress.recent().getLast().toSecond(),
              system.getProcessCpuTime() / 1e9,
              progress.iterationTotals().started() / RecordedSeconds.VALUES));
    }

    String text(Size size, RunReport report) {
      if (samples.size() < 2) {
        return "%6s %6s  no figures: %s".formatted(size.drones(), size.series(), report.reasons());
      }
      double[] behind = samples.stream().mapToDouble(Sample::behind).sorted().toArray();
      Sample first = samples.getFirst();
      Sample last = samples.getLast();
      double cpu = last.cpuSeconds - first.cpuSeconds;
      return String.format(
          Locale.ROOT,
          "%6s %6s %9.1f %9.2f %9.2f %13.1f  %s",
          size.drones(),
          size.series(),
          100 * cpu / (last.seconds - first.seconds),
          behind[behind.length / 2],
          behind[behind.length - 1],
          1e6 * cpu / (last.snapshots - first.snapshots) / size.series(),
          report.hasAllData() ? "complete" : "incomplete: " + report.reasons());
    }
  }

  /** How many drones, and how many series each of them sends. */
  private record Size(int drones, int series) {
    static Size of(String text) {
      String[] parts = text.split("x", 2);
      return new Size(
          Integer.parseInt(parts[0]), parts.length == 1 ? 10 : Integer.parseInt(parts[1]));
    }
  }

  /**
   * Runs it; the arguments are numbers of drones, with their series such as 100x50 where they are
   * not ten; 10 100 300 1000 by default.
   */
  public static void main(String... arguments) throws Exception {
    List<String> sizes =
        arguments.length == 0 ? List.of("10", "100", "300", "1000") : Arrays.asList(arguments);
    int port = freePort();
    Path folder = Files.createTempDirectory("orca-swarm-size");
    Process redis =
        new ProcessBuilder(
                "redis-server",
                "--port",
                String.valueOf(port),
                "--bind",
                "127.0.0.1",
                "--save",
                "",
                "--dir",
                folder.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      awaitPort(port);
      System.out.printf(
          "%6s %6s %9s %9s %9s %13s%n",
          "drones", "series", "leader %", "behind s", "at most", "µs per series");
      for (String size : sizes) {
        System.out.println(measure("redis://127.0.0.1:" + port, Size.of(size), folder));
      }
    } finally {
      redis.destroy();
      redis.waitFor(5, TimeUnit.SECONDS);
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
  }

  private static String measure(String address, Size size, Path folder) throws Exception {
    String namespace = "size-%s-%s".formatted(size.drones(), size.series());
    Process drones =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                SimulatedDrones.class.getName(),
                address,
                namespace,
                String.valueOf(SECONDS),
                String.valueOf(size.drones()),
                String.valueOf(size.series()))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (RedisTransport transport = RedisTransport.connect(RedisAddress.of(address));
        BufferedReader out =
            new BufferedReader(
                new java.io.InputStreamReader(drones.getInputStream(), StandardCharsets.UTF_8))) {
      if (!"ready".equals(out.readLine())) {
        throw new IllegalStateException("the simulated drones did not start");
      }
      View view = new View();
      RunReport report =
          Orca.test(() -> _ -> plan(SECONDS))
              .seed(1)
              .drones(size.drones())
              .on(Swarm.on(transport).namespace(namespace))
              .maxLag(Duration.ofHours(1))
              .results(_ -> folder)
              .sink(view)
              .start()
              .await();
      return view.text(size, report);
    } finally {
      drones.destroy();
      drones.waitFor(5, TimeUnit.SECONDS);
    }
  }

  private static int freePort() throws Exception {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static void awaitPort(int port) throws Exception {
    for (int i = 0; i < 100; i++) {
      try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return;
      } catch (java.io.IOException _) {
        TimeUnit.MILLISECONDS.sleep(50);
      }
    }
    throw new IllegalStateException("redis-server did not start on port " + port);
  }
}
