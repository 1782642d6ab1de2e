package io.orcastrike.probes.internal.jfr;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.orcastrike.api.internal.Causes;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.threads.Sampler;
import io.orcastrike.spi.Probe.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import org.jspecify.annotations.Nullable;

/**
 * Records one JVM over one connection. Each session has counters of its own, so no reading of one
 * process is ever subtracted from that of another.
 *
 * <p>One thread records; another may end that.
 */
final class Session {
  static final String THREAD = "orca-jvm-probe";

  private static final Duration MAX_DRAIN = Duration.ofSeconds(6);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(5);

  /** How long the recording may take to notice that its JVM has gone. */
  private static final Duration MAX_NOTICE = Duration.ofSeconds(3);

  private final String source;
  private final Recorder recorder;
  private final boolean samples;
  private final Sampler sampler;
  private final Events events;
  private final Path folder;
  private final CountDownLatch sampled = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);

  /**
   * The group of this session's threads, including the JDK's thread that downloads the events. An
   * exception that ends one may be the target's, whose text must not be printed as it is.
   */
  private final ThreadGroup threads =
      new ThreadGroup(THREAD) {
        @Override
        public void uncaughtException(Thread thread, Throwable e) {
          events.unreadable(e);
        }
      };

  private volatile Instant lastAnswer = Instant.now();
  private volatile @Nullable RemoteRecording recording;

  /**
   * Prepares to record; {@link #abandon} must follow.
   *
   * @param samples whether to take thread dumps
   * @param packages the application's, if it has named them
   */
  Session(String source, boolean samples, List<String> packages, Recorder recorder)
      throws IOException {
    this.source = source;
    this.recorder = recorder;
    this.samples = samples;
    // Only its owner can read it.
    folder = Files.createTempDirectory("orca-jfr-" + ProcessHandle.current().pid() + "-");
    sampler = new Sampler(source, packages, recorder, folder);
    events = new Events(source, recorder, sampler, packages);
  }

  /** Platform threads, because JMX would pin the carriers that the load runs on. */
  private Thread.Builder daemon() {
    return Thread.ofPlatform().group(threads).daemon().name(THREAD);
  }

  /**
   * Records until the session is finished or abandoned, or a call fails.
   *
   * @param began called once the target is recording
   */
  void record(MBeanServerConnection server, Runnable began)
      throws IOException, InterruptedException {
    Gauges polled = new Gauges(source, recorder, server);
    Optional<ThreadCosts> costs = ThreadCosts.of(source, recorder, server);
    if (costs.isPresent()) {
      RemoteRecording.raiseStackDepth(server);
    }
    try (RemoteRecording opened = new RemoteRecording(server, folder)) {
      recording = opened;
      opened.start(events, costs.isPresent(), daemon());
      events.begin(opened.clockOffset(), polled.processors());
      costs.ifPresent(ThreadCosts::poll);
      if (samples && sampled.getCount() > 0) {
        daemon().start(() -> sample(server, polled.processors()));
      }
      lastAnswer = Instant.now();
      began.run();
      boolean isLast;
      do {
        polled.poll();
        lastAnswer = Instant.now();
        opened.requireReader();
        opened.renew();
        isLast = closing.await(1, SECONDS);
        costs.ifPresent(ThreadCosts::poll);
      } while (!isLast);
    }
  }

  /** Returns when the JVM last answered while it was recording. */
  Instant lastAnswer() {
    return lastAnswer;
  }

  private void sample(MBeanServerConnection server, int processors) {
    try {
      try {
        sampler.run(server, processors, sampled);
      } catch (IOException | JMException | RuntimeException | OutOfMemoryError e) {
        noteOutOfMemory(e);
        // If the whole session ends, that is the news.
        if (!sampled.await(MAX_NOTICE.toNanos(), NANOSECONDS)) {
          recorder.warn("sampling ended early, so later seconds have no profile: " + reason(e));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** JMX wraps the errors of the target, whereas a bare one may be this JVM's own. */
  void noteOutOfMemory(Throwable failure) {
    if (failure instanceof Exception
        && isCausedBy(failure, OutOfMemoryError.class)
        && reason(failure).contains("heap space")) {
      Gauges.outOfMemory(source, recorder);
    }
  }

  /** Reads the events that are still on their way, and then lets {@link #record} return. */
  void finish() throws InterruptedException {
    sampled.countDown();
    if (!events.awaitNewerThan(Instant.now(), MAX_DRAIN)) {
      recorder.warn(missingEnd());
    }
    events.end();
    closing.countDown();
  }

  /** Stops the reader of a session that a frozen target holds, without waiting. */
  void stopReading() {
    RemoteRecording open = recording;
    if (open != null) {
      daemon().start(open::close); // stops the reader before it calls the target
    }
  }

  private String missingEnd() {
    Duration silence = Duration.between(lastAnswer, Instant.now()).truncatedTo(ChronoUnit.SECONDS);
    return silence.compareTo(MAX_SILENCE) < 0
        ? "the JVM's last events did not arrive in time, so some seconds are missing"
        : ("the JVM has not answered for %s, so those seconds are missing; if it still hangs, run"
                + " jcmd PID Thread.print, and repeat the run without --jvm to rule out the probe")
            .formatted(Formats.duration(silence));
  }

  /** Records nothing more, and deletes the session's files. It may be called again. */
  void abandon() {
    sampled.countDown();
    closing.countDown();
    sampler.finish();
    events.end();
    deleteFolder();
  }

  private synchronized void deleteFolder() {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.deleteIfExists(file);
      }
      Files.delete(folder);
    } catch (IOException e) {
      recorder.warn("cannot delete " + folder + ", which may hold the target's secrets: " + e);
    }
  }

  static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
    return Causes.find(failure, type).isPresent();
  }

  static String reason(Throwable failure) {
    Throwable root = Causes.root(failure);
    return Objects.requireNonNullElse(root.getMessage(), "the connection failed (" + root + ")");
  }
}
