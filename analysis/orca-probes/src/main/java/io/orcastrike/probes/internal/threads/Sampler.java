package io.orcastrike.probes.internal.threads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.probes.internal.diagnosis.Observations;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpRecorder;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Probe.Recorder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Takes thread dumps of one JVM, one at a time and at random intervals.
 *
 * <p>One thread runs it; any thread may report pauses.
 */
public final class Sampler {
  private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

  /** A dump that took longer was held up by the target, and is no reason to look away. */
  private static final Duration MAX_REST = Duration.ofSeconds(3);

  /** Writing many virtual threads takes long even in a healthy JVM. */
  private static final Duration MAX_VIRTUAL_REST = Duration.ofSeconds(10);

  /** The carriers of a small machine are often all busy by chance. */
  private static final int MIN_BUSY_DUMPS = 3;

  private static final int CHECK_EVERY = 10;
  private static final int MAX_THREADS = 5_000;
  private static final long MAX_FILE_MEGABYTES = 100;

  private final String source;
  private final Recorder recorder;
  private final DumpRecorder dumps;
  private final Path file;
  private final DumpParser parser;
  private final PauseBudget budget = new PauseBudget();
  private volatile @Nullable String unseenVirtualThreads;
  private volatile boolean sawPlatformRequest;
  private volatile boolean sawVirtualRequest;
  private boolean hasVirtual;
  private long skipped;
  private long busyDumps;

  /**
   * Creates a sampler.
   *
   * @param packages the application's; if empty, all but the JDK and well-known libraries
   * @param folder where a JVM on this machine writes its virtual threads
   */
  public Sampler(String source, List<String> packages, Recorder recorder, Path folder) {
    this.source = source;
    this.recorder = recorder;
    this.dumps = recorder.analysis(Observations.class).ofJvm(source, recorder);
    this.file = folder.resolve("threads.txt").toAbsolutePath();
    this.parser = new DumpParser(packages);
  }

  /** Notes for how long a dump has paused the JVM, which decides when the next ones are taken. */
  public void paused(Instant time, Duration pause) {
    budget.add(time, pause);
    dumps.paused(time, pause);
  }

  /** Notes where a virtual thread kept its carrier while it waited, and for how long. */
  public void pinned(Instant time, Site site, Duration duration) {
    dumps.pinned(time, site, duration);
  }

  /** Samples until the latch opens, or a call fails. */
  public void run(MBeanServerConnection target, int processors, CountDownLatch end)
      throws IOException, JMException, InterruptedException {
    MBeanServerConnection server = dumps.connect(target, processors);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(server, ThreadMXBean.class);
    Instant previous = Instant.now();
    long rest;
    do {
      if (threads.getThreadCount() > MAX_THREADS) {
        throw new IOException("the JVM has over 5,000 threads, so a dump would pause it too long");
      }
      Instant begin = Instant.now();
      String text = command(server, "threadPrint");
      // The JVM reports the pause seconds later. Until then, the whole call may have been one.
      Duration unreported = budget.delay(begin, Duration.between(begin, Instant.now()));
      List<DumpedThread> platform = parser.parse(text.lines());

      List<DumpedThread> virtual = needsVirtual(platform) ? virtual(server) : List.of();
      sawVirtualRequest |= virtual.stream().anyMatch(DumpedThread::handlesRequest);
      // Writing and reading the text takes processors too, so the sampler rests twice as long.
      rest =
          Math.min(
              Math.max(2 * Duration.between(begin, Instant.now()).toNanos(), unreported.toNanos()),
              (virtual.isEmpty() ? MAX_REST : MAX_VIRTUAL_REST).toNanos());
      var requests = new RequestThreads(platform, virtual, areCarriersBusy(platform, processors));
      addOwners(requests, threads);
      record(requests.dump(), previous, begin);
      previous = begin;
    } while (!end.await(interval(rest), NANOSECONDS) && awaitBudget(end));
  }

  /** Waits until the JVM can afford a dump, and returns false if the latch opens first. */
  private boolean awaitBudget(CountDownLatch end) throws InterruptedException {
    long delay;
    while ((delay = budget.delay(Instant.now(), Duration.ZERO).toNanos()) > 0) {
      if (end.await(delay, NANOSECONDS)) {
        return false;
      }
    }
    return true;
  }

  private long interval(long rest) {
    long mean = Math.max(Math.max(rest, MIN_INTERVAL.toNanos()), budget.interval().toNanos());
    return (long) (mean * ThreadLocalRandom.current().nextDouble(0.5, 1.5));
  }

  /** Where only platform threads have had requests, the virtual ones are checked now and then. */
  private boolean needsVirtual(List<DumpedThread> platform) {
    sawPlatformRequest |=
        platform.stream().anyMatch(each -> !each.isCarrying && each.handlesRequest());
    hasVirtual |= platform.stream().anyMatch(DumpedThread::servesVirtualThreads);
    return unseenVirtualThreads == null
        && hasVirtual
        && (sawVirtualRequest || !sawPlatformRequest || skipped++ % CHECK_EVERY == 0);
  }

  private boolean areCarriersBusy(List<DumpedThread> platform, int processors) {
    int carrying = (int) platform.stream().filter(thread -> thread.isCarrying).count();
    busyDumps = carrying >= processors ? busyDumps + 1 : 0;
    return busyDumps >= MIN_BUSY_DUMPS;
  }

  private static void addOwners(RequestThreads requests, ThreadMXBean threads) {
    Map<String, DumpedThread> oneOfEachLock = new HashMap<>();
    requests.withUnknownOwner().forEach(waiter -> oneOfEachLock.put(waiter.awaited, waiter));
    List<DumpedThread> waiters = List.copyOf(oneOfEachLock.values());
    if (!waiters.isEmpty()) {
      ThreadInfo[] infos =
          threads.getThreadInfo(waiters.stream().mapToLong(each -> each.id).toArray(), 0);
      for (int i = 0; i < infos.length; i++) {
        if (infos[i] != null) {
          requests.addOwner(waiters.get(i), infos[i].getLockOwnerId());
        }
      }
    }
  }

  private List<DumpedThread> virtual(MBeanServerConnection server) throws IOException, JMException {
    try {
      command(server, "threadDumpToFile", "-overwrite", '"' + file.toString() + '"');
      if (!Files.exists(file)) {
        unseenVirtualThreads =
            "it cannot write to Orca's temporary folder; run both as one user on one machine, and"
                + " mount Orca's java.io.tmpdir in a container under the same path";
      } else if (Files.size(file) > MAX_FILE_MEGABYTES << 20) {
        unseenVirtualThreads = "their dump exceeds " + MAX_FILE_MEGABYTES + " MB";
      } else {
        try (var text =
            new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
          return parser.parse(text.lines());
        }
      }
      return List.of();
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /** Runs a command of jcmd by its name in JMX, such as {@code threadPrint}. */
  public static String command(MBeanServerConnection server, String name, String... arguments)
      throws IOException, JMException {
    ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
    String[] signature = {String[].class.getName()};
    return String.valueOf(server.invoke(commands, name, new Object[] {arguments}, signature));
  }

  private void record(ThreadDump dump, Instant from, Instant to) {
    Map<Activity, Integer> counts = new EnumMap<>(Activity.class);
    dump.threads().forEach((thread, count) -> counts.merge(thread.activity(), count, Integer::sum));
    if (!missesRequests()) {
      for (Activity activity : Activity.values()) {
        set(activity.metric(source), from, to, counts.getOrDefault(activity, 0));
      }
      int workers =
          dump.pools().stream()
              .flatMap(pool -> pool.workers().values().stream())
              .reduce(0, Integer::sum);
      set(ThreadDump.Pool.metric(source), from, to, workers);
    }
    dumps.dumped(to, dump);
  }

  /** A dump shows one instant. Only a threshold, which needs every second, gets it for longer. */
  private void set(TargetMetric metric, Instant previous, Instant now, int threads) {
    recorder.set(
        metric, recorder.required().contains(metric.name()) ? previous : now, now, threads);
  }

  /** Warns if the requests may have been on virtual threads that could not be seen. */
  public void finish() {
    if (missesRequests()) {
      recorder.warn(
          "the JVM's waiting virtual threads are not in the profile, because "
              + unseenVirtualThreads);
    }
  }

  private boolean missesRequests() {
    return unseenVirtualThreads != null && (sawVirtualRequest || !sawPlatformRequest);
  }
}
