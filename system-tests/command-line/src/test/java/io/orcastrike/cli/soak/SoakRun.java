package io.orcastrike.cli.soak;

import com.example.SoakPlan;
import com.sun.management.ThreadMXBean;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.PlanDigest;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.micrometer.MicrometerSink;
import io.orcastrike.report.LivePage;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Leads {@link SoakPlan} in simulated time, as a program, so that its heap can be limited. The
 * result goes to {@code run}, and the journal is kept in {@code died}.
 *
 * <p>Arguments: the test's address, its seconds, its number of steps, and the second in which the
 * target stalls. For each hour it prints the leader's processor time in ms, its allocations in MB,
 * and the live heap in MB.
 */
final class SoakRun implements SimulatedSwarm.World, Probe {
  static final int STALL_SECONDS = 5;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final TargetMetric CPU = metric("cpu", TargetMetric.Kind.SHARE, "CPU");
  private static final TargetMetric GC =
      metric("gc_pause", TargetMetric.Kind.PAUSED, "paused for garbage collection");
  private static final List<TargetMetric> OTHERS =
      IntStream.range(0, 30)
          .mapToObj(i -> metric("gauge_" + i, TargetMetric.Kind.NUMBER, "gauge " + i))
          .toList();

  private final SplittableRandom random = new SplittableRandom(1);
  private final int stall;
  private volatile Probe.Recorder recorder;
  private long leaderNanos;
  private long leaderBytes;
  private long resumedNanos;
  private long resumedBytes;

  private SoakRun(int stall) {
    this.stall = stall;
  }

  public static void main(String[] args) throws Exception {
    int seconds = Integer.parseInt(args[1]);
    int steps = Integer.parseInt(args[2]);
    SoakRun world = new SoakRun(Integer.parseInt(args[3]));
    ManualClock clock = new ManualClock();
    Path folder = Path.of("run");
    Orca.Builder run = Orca.test(new JarLoader(), args[0]).parameter("length", seconds + "s");
    RunPlan plan =
        RunPlan.of(
            run.plan(), new PlanOverrides(1, 1, Optional.empty()), SoakRun.class.getClassLoader());
    run.on(
            Swarm.on(
                new SimulatedSwarm(clock, PlanDigest.of(plan.canonical()), seconds, steps, world)))
        .seed(1)
        .drones(SoakPlan.DRONES)
        .clock(clock)
        .probe(world)
        .results(ResultFiles.in(folder))
        .sink(new ProgressLog(_ -> {}))
        .sink(MicrometerSink.to(new SimpleMeterRegistry()))
        .sink(LivePage.open(0))
        .sink(new CountingSink(folder))
        .start()
        .await();
  }

  private static TargetMetric metric(String name, TargetMetric.Kind kind, String description) {
    return new TargetMetric("shop:8080", name, kind, description);
  }

  @Override
  public String name() {
    return "shop:8080";
  }

  @Override
  public AutoCloseable start(Probe.Recorder given) {
    recorder = given;
    return () -> {};
  }

  @Override
  public boolean isStalled(int second) {
    return second >= stall && second < stall + STALL_SECONDS;
  }

  @Override
  public void simulate(int second, long t0, Thread leader, Runnable drones) {
    leaderNanos += THREADS.getThreadCpuTime(leader.threadId()) - resumedNanos;
    leaderBytes += THREADS.getThreadAllocatedBytes(leader.threadId()) - resumedBytes;
    drones.run();
    Instant from = Instant.EPOCH.plusNanos(t0).plusSeconds(second);
    Instant to = from.plusSeconds(1);
    recorder.set(CPU, from, to, random.nextDouble(0.3, 0.5));
    recorder.set(GC, from, to, isStalled(second) ? 1 : random.nextDouble(0.01));
    OTHERS.forEach(metric -> recorder.set(metric, from, to, random.nextDouble(100)));
    if (second % 3_600 == 3_599) {
      printHour();
    }
    resumedNanos = THREADS.getThreadCpuTime(leader.threadId());
    resumedBytes = THREADS.getThreadAllocatedBytes(leader.threadId());
  }

  private void printHour() {
    System.gc();
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    System.out.printf(
        Locale.ROOT, "hour %d %d %d%n", leaderNanos / 1_000_000, leaderBytes >> 20, heap >> 20);
    leaderNanos = 0;
    leaderBytes = 0;
  }

  /** Counts the iterations in the recorded intervals, and keeps the journal from being removed. */
  private static final class CountingSink implements IntervalSink {
    private final Path folder;
    private volatile long iterations;

    CountingSink(Path folder) {
      this.folder = folder;
    }

    @Override
    public String name() {
      return "counter";
    }

    @Override
    public void started(RunInfo info) throws IOException {
      Path kept = PrivateFolder.makeIn(Path.of("died")).resolve(JournalFile.NAME);
      Files.createLink(kept, PrivateFolder.in(folder).resolve(JournalFile.NAME));
    }

    @Override
    public void check() {}

    @Override
    public boolean isRequired() {
      return true;
    }

    @Override
    public void recorded(RecordedInterval interval) {
      if (interval instanceof DroneInterval drone) {
        iterations += drone.iterationTotals().started();
      }
    }

    @Override
    public void ended(RunReport report) {}

    @Override
    public Delivery delivery() {
      return new Delivery(name(), true, Long.toString(iterations));
    }
  }
}
