package io.orcastrike.probes.internal.threads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orcastrike.core.internal.profile.Activity;
import io.orcastrike.core.internal.profile.DumpRecorder;
import io.orcastrike.core.internal.profile.ThreadDump;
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
import jdk.jfr.consumer.RecordedStackTrace;
import org.jspecify.annotations.Nullable;

/**
 * Takes thread dumps of one JVM, one at a time and at random intervals.
 *
 * <p>One thread runs it; any thread may report pauses.
 */
public final class Sampler {
  /** The share of the time for which dumps may pause the target. */
  private static final double PAUSE_BUDGET = 0.005;

  private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

  /** A dump that took longer was held up by the target, and is no reason to look away. */
  private static final Duration MAX_REST = Duration.ofSeconds(3);

  /** The weight of the latest pause in the average. */
  private static final double LATEST = 0.25;

  private static final int MAX_THREADS = 5_000;
  private static final long MAX_FILE_MEGABYTES = 100;

  private final String source;
  private final List<String> packages;
  private final Recorder recorder;
  private final Path file;
  private final DumpParser parser;
  private volatile double usualPauseNanos = 2e6;
  private volatile @Nullable String unseenVirtualThreads;
  private volatile boolean sawPlatformRequest;

  /**
   * Creates a sampler.
   *
   * @param packages the application's; if empty, all but the JDK and well-known libraries
   * @param folder where a JVM on this machine writes its virtual threads
   */
  public Sampler(String source, List<String> packages, Recorder recorder, Path folder) {
    this.source = source;
    this.packages = packages;
    this.recorder = recorder;
    this.file = folder.resolve("threads.txt").toAbsolutePath();
    this.parser = new DumpParser(packages);
  }

  /** Returns the application's method and line in a stack trace of Flight Recorder. */
  public String site(RecordedStackTrace trace) {
    List<Call> calls =
        trace.getFrames().stream()
            .filter(at -> at.getMethod() != null && at.getMethod().getType() != null)
            .filter(at -> !Call.isGenerated(at.getMethod().getType().getName()))
            .map(
                at ->
                    Call.of(
                        at.getMethod().getType().getName(),
                        at.getMethod().getName(),
                        at.getLineNumber(),
                        packages))
            .toList();
    return new Stack(calls).site().label();
  }

  /** Notes for how long a dump has paused the JVM, which decides when the next ones are taken. */
  public synchronized void paused(Instant time, Duration pause) {
    usualPauseNanos = (1 - LATEST) * usualPauseNanos + LATEST * pause.toNanos();
    if (recorder instanceof DumpRecorder dumps) {
      dumps.paused(source, time, pause);
    }
  }

  /** Samples until the latch opens, or a call fails. */
  public void run(MBeanServerConnection server, int processors, CountDownLatch end)
      throws IOException, JMException, InterruptedException {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(server, ThreadMXBean.class);
    Instant previous = Instant.now();
    Duration took;
    do {
      if (threads.getThreadCount() > MAX_THREADS) {
        throw new IOException("the JVM has over 5,000 threads, so a dump would pause it too long");
      }
      Instant begin = Instant.now();
      ThreadDump dump = dump(server, threads, processors);
      record(dump, previous, begin);
      previous = begin;
      took = Duration.between(begin, Instant.now());
    } while (!end.await(interval(took), NANOSECONDS));
  }

  /** Making and reading the text takes processors too, so the sampler rests at least as long. */
  private long interval(Duration took) {
    double rest = Math.clamp(2 * took.toNanos(), MIN_INTERVAL.toNanos(), MAX_REST.toNanos());
    double mean = Math.max(rest, usualPauseNanos / PAUSE_BUDGET);
    return (long) (mean * ThreadLocalRandom.current().nextDouble(0.5, 1.5));
  }

  private ThreadDump dump(MBeanServerConnection server, ThreadMXBean threads, int processors)
      throws IOException, JMException {
    List<DumpedThread> platform = parser.parse(command(server, "threadPrint").lines());
    boolean hasRequests =
        platform.stream().anyMatch(each -> !each.isCarrying && each.handlesRequest());
    sawPlatformRequest |= hasRequests;
    boolean hasVirtual = platform.stream().anyMatch(each -> each.name.startsWith("VirtualThread-"));
    List<DumpedThread> virtual =
        hasVirtual && !hasRequests && unseenVirtualThreads == null ? virtual(server) : List.of();
    RequestThreads requests = new RequestThreads(platform, virtual, processors);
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
    return requests.dump();
  }

  private List<DumpedThread> virtual(MBeanServerConnection server) throws IOException, JMException {
    try {
      command(server, "threadDumpToFile", "-overwrite", '"' + file.toString() + '"');
      if (!Files.exists(file)) {
        unseenVirtualThreads =
            "it cannot write to Orca's folder; run both as one user on one machine";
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

  private static String command(MBeanServerConnection server, String name, String... arguments)
      throws IOException, JMException {
    ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
    String[] signature = {String[].class.getName()};
    return String.valueOf(server.invoke(commands, name, new Object[] {arguments}, signature));
  }

  private void record(ThreadDump dump, Instant from, Instant to) {
    Map<Activity, Integer> counts = new EnumMap<>(Activity.class);
    dump.threads().forEach((thread, count) -> counts.merge(thread.activity(), count, Integer::sum));
    for (Activity activity : Activity.values()) {
      recorder.set(activity.metric(source), from, to, counts.getOrDefault(activity, 0));
    }
    if (recorder instanceof DumpRecorder dumps) {
      dumps.dumped(source, to, dump);
    }
  }

  /** Warns if the requests may have been on virtual threads that could not be seen. */
  public void finish() {
    String why = unseenVirtualThreads;
    if (why != null && !sawPlatformRequest) {
      recorder.warn("the JVM's waiting virtual threads are not in the profile, because " + why);
    }
  }
}
