package io.orcastrike.core.internal.probe;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.result.Fault;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The probes of one run. Each starts and stops on a thread of its own, so that none can hold up the
 * leader for long.
 *
 * <p>Used by the leader's thread.
 */
public final class RunProbes implements AutoCloseable {
  private static final Duration MAX_START = Duration.ofSeconds(15);
  private static final Duration MAX_STOP = Duration.ofSeconds(10);

  private final List<Probe> probes;
  private final Clock clock;
  private final ProbeBuffer buffer;
  private final List<Watch> watches = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);

  /**
   * Prepares the probes.
   *
   * @param required the target's metrics that thresholds check
   * @param measuredFrom the second at which the warm-up is planned to end
   * @param mask takes the test's secrets out of a text
   */
  public RunProbes(
      List<Probe> probes,
      Clock clock,
      Set<String> required,
      int measuredFrom,
      UnaryOperator<String> mask) {
    this.probes = List.copyOf(probes);
    this.clock = clock;
    this.buffer = new ProbeBuffer(clock, required, measuredFrom, mask);
  }

  /** Starts all probes, and waits until they are ready, have failed, or the wait is stopped. */
  public void start(BooleanSupplier stopped) throws InterruptedException {
    start(MAX_START, stopped);
  }

  void start(Duration within, BooleanSupplier stopped) throws InterruptedException {
    probes.forEach(probe -> watches.add(new Watch(probe)));
    watches.forEach(watch -> watch.thread.start());
    long end = clock.nanos() + within.toNanos();
    for (Watch watch : watches) {
      TimeLimit.Wait started = max -> watch.started.await(max.toNanos(), TimeUnit.NANOSECONDS);
      switch (TimeLimit.await(started, Duration.ofNanos(end - clock.nanos()), stopped)) {
        case DONE -> {}
        case TIMED_OUT -> watch.abandon("did not start within %s s".formatted(within.toSeconds()));
        case STOPPED -> watch.abandon("had not started when the run was stopped");
      }
    }
  }

  /** Sets the start of the load, in nanoseconds of the wall clock, before any drone begins. */
  public void begin(long t0) {
    buffer.begin(Instant.EPOCH.plusNanos(t0), now());
  }

  /** Notes that the last iteration has ended. Only the first call counts. */
  public void loadEnded() {
    buffer.end(now());
  }

  /** Removes and returns what the probes have recorded, if anything. */
  public Optional<ProbeBatch> take() {
    return buffer.take();
  }

  /** Removes and returns what is not part of any batch. */
  public ProbeTotals takeTotals() {
    return buffer.takeTotals();
  }

  /** Tells the probes to stop, and waits until they have delivered what they still had. */
  public void stop(BooleanSupplier stopped) throws InterruptedException {
    stop(MAX_STOP, stopped);
  }

  void stop(Duration within, BooleanSupplier stopped) throws InterruptedException {
    loadEnded();
    close();
    long end = clock.nanos() + within.toNanos();
    for (Watch watch : watches) {
      TimeLimit.Wait ended = max -> watch.abandoned || watch.thread.join(max);
      switch (TimeLimit.await(ended, Duration.ofNanos(end - clock.nanos()), stopped)) {
        case DONE -> {}
        case TIMED_OUT ->
            watch.abandon(
                "did not stop within %s s, so its last seconds may be missing"
                    .formatted(within.toSeconds()));
        case STOPPED ->
            watch.abandon(
                "had not finished when the run was stopped, so its last seconds may be missing");
      }
    }
  }

  /** Returns the warnings of all probes. */
  public List<String> warnings() {
    return buffer.warnings();
  }

  /** Returns the faults of all probes, which the warnings do not repeat. */
  public List<Fault> faults() {
    return buffer.faults();
  }

  /** Tells the probes to stop, without waiting. */
  @Override
  public void close() {
    over.countDown();
  }

  private Instant now() {
    return Instant.EPOCH.plusNanos(clock.wallNanos());
  }

  /** One probe, from its start to its end. */
  private final class Watch {
    final Probe probe;
    final Probe.Recorder recorder;
    final CountDownLatch started = new CountDownLatch(1);
    final Thread thread = Thread.ofPlatform().name("orca-probe").daemon().unstarted(this::run);
    volatile boolean abandoned;

    Watch(Probe probe) {
      this.probe = probe;
      this.recorder =
          buffer.recorder(probe.name(), probe.getClass().getSimpleName(), probe.secrets());
    }

    private void run() {
      try (AutoCloseable _ = probe.start(recorder)) {
        started.countDown();
        over.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (Exception | LinkageError e) {
        if (!abandoned) {
          recorder.warn(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
      } finally {
        started.countDown();
      }
    }

    void abandon(String why) {
      abandoned = true;
      recorder.warn(why);
      thread.interrupt();
    }
  }
}
