package io.orcastrike.probes.internal.jfr;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.tools.attach.AttachNotSupportedException;
import io.orcastrike.spi.Probe.Recorder;
import java.io.Closeable;
import java.io.IOException;
import java.io.InvalidClassException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.management.MBeanServerConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Watches a target for one run, with a {@link Session} for each connection. It connects again when
 * the connection is lost, as in a restart, and keeps trying while the target is slow to answer.
 *
 * <p>JMX calls have no timeout and cannot be interrupted. They are therefore all made by daemon
 * threads, for which {@link #start} and {@link #close} wait a limited time. A thread that a frozen
 * target holds cleans up when the target continues or dies.
 */
public final class JvmWatch implements AutoCloseable {
  private static final int START_SECONDS = 13;
  private static final Duration MAX_CLEANUP = Duration.ofSeconds(3);
  private static final Duration MIN_PAUSE = Duration.ofMillis(500);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  /** The JDK rejects an attach at once, or gives up after 10 s with the same exception. */
  private static final Duration SLOW_ATTACH = Duration.ofSeconds(5);

  /** Each lost connection leaves a recording behind, in a JVM that may be short of memory. */
  private static final int MAX_SESSIONS_PER_JVM = 4;

  private static final String NO_ANSWER = "no answer";
  private static final String NEEDS_JAVA =
      "the target needs Java 17 or newer with the module jdk.management.jfr";
  private static final String OVERLOADED =
      "check that the target is not overloaded, and can write to its temporary folder";

  /** In a container, each JVM may have the same process id. */
  private record Jvm(long pid, long startTime) {}

  private final JmxTarget target;
  private final boolean samples;
  private final List<String> packages;
  private final Recorder recorder;
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CountDownLatch closing = new CountDownLatch(1);

  /** A platform thread, because JMX would pin a carrier that the load runs on. */
  private final Thread thread =
      Thread.ofPlatform().daemon().name(Session.THREAD).unstarted(this::follow);

  /** What to do if the current step fails or hangs. */
  private volatile String remedy = "";

  // Guarded by this.
  private final Gaps gaps;
  private @Nullable Session session;

  /** The JVM that was recorded last, and in how many sessions. */
  private @Nullable Jvm recorded;

  private int sessions;

  /** When that JVM last answered, unless a session is recording. */
  private @Nullable Instant unwatchedSince;

  private boolean isConnected;

  /** Why nothing is recorded, and what to do about that; null while that is not known. */
  private @Nullable Failure failure;

  private record Failure(String reason, String remedy) {
    String text() {
      return reason + "; " + remedy;
    }
  }

  private JvmWatch(JmxTarget target, boolean samples, List<String> packages, Recorder recorder) {
    this.target = target;
    this.samples = samples;
    this.packages = packages;
    this.recorder = recorder;
    gaps = new Gaps(recorder);
  }

  /**
   * Returns when the target is recording, or is taking long to answer.
   *
   * @param samples whether to take thread dumps
   * @param packages the application's, if it has named them
   * @throws IOException with the reason and a remedy
   */
  public static JvmWatch start(
      JmxTarget target, boolean samples, List<String> packages, Recorder recorder)
      throws IOException, InterruptedException {
    JvmWatch watch = new JvmWatch(target, samples, packages, recorder);
    watch.thread.start();
    try {
      watch.started.get(START_SECONDS, SECONDS);
    } catch (TimeoutException _) {
      recorder.warn(
          "no answer within %s s, so the first seconds may be missing".formatted(START_SECONDS));
    } catch (ExecutionException e) {
      watch.abandon();
      throw new IOException(Session.reason(e));
    } catch (InterruptedException e) {
      watch.abandon();
      throw e;
    }
    return watch;
  }

  /** Tries less often the longer its attempts take, since each attach sends the JVM a signal. */
  private void follow() {
    Duration pause = MIN_PAUSE;
    try {
      do {
        long begin = System.nanoTime();
        try {
          connectAndRecord();
          pause = MIN_PAUSE;
        } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
          Duration taken = Duration.ofNanos(System.nanoTime() - begin);
          failed(
              e,
              Session.isCausedBy(e, AttachNotSupportedException.class)
                  && taken.compareTo(SLOW_ATTACH) > 0);
          if (Session.isCausedBy(e, SecurityException.class)) {
            return; // more attempts could lock the account
          }
          pause = pause.plus(taken.dividedBy(4));
        }
      } while (!closing.await(Math.min(pause.toNanos(), MAX_PAUSE.toNanos()), NANOSECONDS)
          && !target.hasEnded());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns when the run is over or the connection is lost. A JVM that shuts down ends its
   * recording first, so only a lost connection tells a restart from a recording that has failed.
   *
   * @throws IOException if it cannot connect
   */
  private void connectAndRecord() throws IOException, InterruptedException {
    JmxTarget.Connection connection = target.connect(text -> remedy = text);
    synchronized (this) {
      isConnected = true;
      failure = null;
    }
    try (Closeable _ = connection.connector()) {
      record(connection.server());
      while (!closing.await(1, SECONDS)) {
        connection.server().getDefaultDomain();
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      synchronized (this) {
        isConnected = false;
        failed(e, false);
      }
    }
  }

  /** Returns when the run is over, or the recording has failed. */
  private void record(MBeanServerConnection server) throws InterruptedException {
    Session own = null;
    try {
      Jvm jvm = identify(server);
      synchronized (this) {
        if (closing.getCount() == 0) {
          return;
        } else if (jvm.equals(recorded) && sessions == MAX_SESSIONS_PER_JVM) {
          throw new IOException("the connection was lost " + sessions + " times");
        }
        own = new Session(target.name(), samples, packages, recorder);
        session = own;
      }
      own.record(server, () -> began(jvm));
    } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
      synchronized (this) {
        session = null;
        if (own != null && recorded != null && unwatchedSince == null) {
          unwatchedSince = own.lastAnswer();
          own.noteOutOfMemory(e);
        }
        failed(e, false);
      }
    } finally {
      if (own != null) {
        own.abandon();
      }
    }
  }

  private Jvm identify(MBeanServerConnection server) throws IOException {
    remedy = OVERLOADED;
    RuntimeMXBean runtime = ManagementFactory.getPlatformMXBean(server, RuntimeMXBean.class);
    String version = runtime.getSpecVersion();
    if (Double.parseDouble(version) < 17) {
      remedy = NEEDS_JAVA;
      throw new IOException("the target runs Java " + version);
    } else if (!RemoteRecording.isAvailable(server)) {
      remedy = NEEDS_JAVA;
      throw new IOException("Flight Recorder is not available");
    }
    return new Jvm(runtime.getPid(), runtime.getStartTime());
  }

  private synchronized void began(Jvm jvm) {
    boolean isSame = jvm.equals(recorded);
    if (unwatchedSince != null) {
      gaps.add(unwatchedSince, Instant.now(), !isSame);
    }
    unwatchedSince = null;
    sessions = isSame ? sessions + 1 : 1;
    recorded = jvm;
    started.complete(true);
  }

  /**
   * Notes a failure. Unless the target was only slow, it ends a {@link #start} that still waits.
   */
  private synchronized void failed(Throwable error, boolean wasSlow) {
    failure = new Failure(Session.reason(error), remedyFor(error));
    if (!wasSlow) {
      started.completeExceptionally(new IOException(failure.text()));
    }
  }

  private String remedyFor(Throwable error) {
    if (Session.isCausedBy(error, SecurityException.class)) {
      return "give the name and password of a JMX user with readwrite access, as in ORCA_JVM_USER"
          + " and ORCA_JVM_PASSWORD";
    } else if (Session.isCausedBy(error, SSLException.class)
        || Session.isCausedBy(error, GeneralSecurityException.class)) {
      return "the port uses TLS: its certificate must name the host that Orca was given, and be in"
          + " the store that -Djavax.net.ssl.trustStore names";
    } else if (Session.isCausedBy(error, LinkageError.class)) {
      return "run Orca on a JDK with the modules jdk.attach and jdk.management.jfr";
    } else if (Session.isCausedBy(error, InvalidClassException.class)) {
      return "a serialization filter rejected an object: if the target has one, as Helidon does,"
          + " let it accept JMX; otherwise the target sent more than JMX needs";
    }
    return remedy;
  }

  /** Warns of what was missed, reads the events that are still on their way, and disconnects. */
  @Override
  public void close() {
    Session last;
    boolean isRecording;
    synchronized (this) {
      closing.countDown();
      last = session;
      isRecording = recorded != null && unwatchedSince == null;
      gaps.warn();
      if (!isRecording) {
        warnOfMissingEnd();
      }
    }
    try {
      if (last != null && isRecording) {
        last.finish();
        if (!thread.join(MAX_CLEANUP)) {
          last.stopReading();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      abandon();
    }
  }

  private void warnOfMissingEnd() {
    Failure why = failure == null ? new Failure(NO_ANSWER, remedy) : failure;
    if (unwatchedSince == null) {
      recorder.warn("no data: " + why.text());
      return;
    }
    String since = gaps.clock(unwatchedSince);
    if (target.hasEnded()) {
      recorder.missed(
          "the process ended at %s%s; to follow a restart, name the JVM by its URL or its JMX port"
              .formatted(since, Gaps.COSTS_UNKNOWN));
    } else {
      String lead =
          isConnected
              ? "the recording ended early, at " + since
              : "lost the connection at %s, and could not connect again".formatted(since);
      recorder.missed(lead + Gaps.COSTS_UNKNOWN + ": " + why.reason());
    }
  }

  private synchronized void abandon() {
    closing.countDown();
    if (session != null) {
      session.abandon();
    }
  }
}
