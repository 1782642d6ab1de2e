package io.orcastrike.probes.internal.jfr;

import com.sun.management.ThreadMXBean;
import io.orcastrike.api.Cost;
import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.management.MBeanServerConnection;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes and the processor time of a JVM's threads, without those that serve the probe.
 *
 * <p>Used by one thread.
 */
final class ThreadCosts {
  private static final List<String> PROBE_THREADS =
      List.of("RMI ", "JMX ", "JFR ", "Attach Listener");

  /** Keeps an answer within the limits of {@link JmxReply}. */
  private static final int NAMES_PER_CALL = 500;

  private static final int MAX_ATTEMPTS = 4;
  private static final long TOLERATED_BYTES = 100_000;

  private final String source;
  private final Recorder recorder;
  private final ThreadMXBean threads;

  /**
   * The last readings by thread id: bytes of the probe's threads, and nanoseconds of the others.
   */
  private final Map<Long, Long> probeBytes = new HashMap<>();

  private final Map<Long, Long> otherNanos = new HashMap<>();
  private boolean countsBytes = true;
  private long allProbeBytes;
  private long bytes;
  private @Nullable Instant last;

  private ThreadCosts(String source, Recorder recorder, ThreadMXBean threads) {
    this.source = source;
    this.recorder = recorder;
    this.threads = threads;
  }

  /** Returns the counter of a JVM, or nothing if the JVM is this one. */
  static Optional<ThreadCosts> of(String source, Recorder recorder, MBeanServerConnection server)
      throws IOException {
    RuntimeMXBean target = ManagementFactory.getPlatformMXBean(server, RuntimeMXBean.class);
    RuntimeMXBean own = ManagementFactory.getRuntimeMXBean();
    if (target.getPid() == own.getPid() && target.getStartTime() == own.getStartTime()) {
      recorder.warn(
          "allocation and processor time per iteration are not measured, because they would include"
              + " Orca's own; if you need them, run the target in a JVM of its own");
      return Optional.empty();
    }
    return Optional.of(
        new ThreadCosts(
            source, recorder, ManagementFactory.getPlatformMXBean(server, ThreadMXBean.class)));
  }

  /** Tells whether a thread of that name works for JMX or Flight Recorder. */
  static boolean servesProbe(String thread) {
    return PROBE_THREADS.stream().anyMatch(thread::startsWith);
  }

  /** Records the period since the last call. */
  void poll() {
    findThreads();
    long nanos = advance(otherNanos, threads::getThreadCpuTime);
    long allocated = countsBytes ? allocated() : 0;
    Instant now = Instant.now();
    if (last != null && countsBytes) {
      recorder.count(source, Cost.ALLOCATED_BYTES.id(), last, now, (double) (allocated - bytes));
    }
    if (last != null && otherNanos.values().stream().anyMatch(each -> each > 0)) { // or it is off
      recorder.count(source, Cost.PROCESSOR_MILLIS.id(), last, now, nanos / 1e6);
    }
    bytes = allocated;
    last = now;
  }

  private void findThreads() {
    Set<Long> alive = LongStream.of(threads.getAllThreadIds()).boxed().collect(Collectors.toSet());
    probeBytes.keySet().retainAll(alive);
    otherNanos.keySet().retainAll(alive);
    long[] added =
        alive.stream()
            .filter(id -> !probeBytes.containsKey(id) && !otherNanos.containsKey(id))
            .mapToLong(id -> id)
            .toArray();
    for (int from = 0; from < added.length; from += NAMES_PER_CALL) {
      long[] ids = Arrays.copyOfRange(added, from, Math.min(added.length, from + NAMES_PER_CALL));
      for (ThreadInfo thread : threads.getThreadInfo(ids, 0)) {
        if (thread != null) {
          (servesProbe(thread.getThreadName()) ? probeBytes : otherNanos)
              .put(thread.getThreadId(), 0L);
        }
      }
    }
  }

  /**
   * Returns the bytes of all threads but the probe's. Those cannot be read at the same instant as
   * the total, so a reading during which they allocated much is repeated.
   */
  private long allocated() {
    try {
      allProbeBytes += advance(probeBytes, threads::getThreadAllocatedBytes);
      long total;
      long meanwhile;
      int attempts = 0;
      do {
        total = threads.getTotalThreadAllocatedBytes();
        meanwhile = advance(probeBytes, threads::getThreadAllocatedBytes);
        allProbeBytes += meanwhile;
      } while (meanwhile > TOLERATED_BYTES && ++attempts < MAX_ATTEMPTS);
      countsBytes = total >= 0;
      if (countsBytes) {
        return total - allProbeBytes + meanwhile / 2;
      }
    } catch (UndeclaredThrowableException | UnsupportedOperationException e) {
      if (Session.isCausedBy(e, IOException.class)) {
        throw e;
      }
      countsBytes = false;
    }
    recorder.warn(
        "allocation per iteration is not measured, because the JVM does not count the bytes of all"
            + " its threads; HotSpot does from Java 17.0.11");
    return 0;
  }

  /**
   * Reads the threads again, and returns by how much their sum grew. One that has ended gives -1.
   */
  private static long advance(Map<Long, Long> readings, UnaryOperator<long[]> read) {
    long[] ids = readings.keySet().stream().mapToLong(id -> id).toArray();
    long[] values = read.apply(ids);
    long growth = 0;
    for (int i = 0; i < ids.length; i++) {
      long before = readings.getOrDefault(ids[i], 0L);
      if (values[i] > before) {
        growth += values[i] - before;
        readings.put(ids[i], values[i]);
      }
    }
    return growth;
  }
}
