package io.orcastrike.probes.internal.jfr;

import io.orcastrike.probes.internal.jfr.Stack.Frame;
import io.orcastrike.result.TargetMetric.Kind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells from its stack what a thread waited for, and whether a request may have waited with it.
 *
 * <p>Under a server's dispatcher, every wait counts. Elsewhere, a wait for a queue or a signal is a
 * wait for work. Other waits count there once several threads have had them, which leaves out
 * housekeeping loops, and threads that each read from a client's connection.
 *
 * <p>Immutable.
 */
final class Waits {
  private static final Pattern BACKGROUND =
      Pattern.compile(
          ".*Executor\\.getTask$|.*\\.(waitForTask|idleJobPoll|reservedWait)$"
              + "|java\\.util\\.(TimerThread|concurrent\\.FutureTask\\.runAndReset)"
              + "|org\\.springframework\\.scheduling\\.support\\.ScheduledMethodRunnable"
              + "|javax\\.management\\.remote\\.|jdk\\.jfr\\.internal\\.(Platform|periodic)");
  private static final Pattern TASK =
      Pattern.compile(".*Executor\\.runWorker$|java\\.util\\.concurrent\\.ForkJoinTask\\.doExec");
  private static final Pattern POOL =
      Pattern.compile(
          "(?!.*Thread).*Pool[\\w$]*\\.(get|(getConnection|borrow|acquire|lease)\\w*)$");
  private static final Pattern HTTP_CLIENT =
      Pattern.compile("jdk\\.internal\\.net\\.http\\.|okhttp3\\.|.*(HttpClient|ClientHttp)");
  private static final Pattern LOCK =
      Pattern.compile("java\\.util\\.concurrent\\.locks\\.(Reentrant|Stamped)");
  private static final Pattern SIGNAL = Pattern.compile(".*(ConditionObject|(Queue|Deque)\\.)");
  private static final Pattern FULL_QUEUE = Pattern.compile(".*(Queue|Deque)\\.(put|offer)");
  private static final Pattern SEMAPHORE = Pattern.compile("java\\.util\\.concurrent\\.Semaphore");
  private static final Pattern RESULT =
      Pattern.compile(".*(Future\\w*|ForkJoinTask|CountDownLatch)\\.|java\\.lang\\.Thread\\.join");

  private final Frame frame;
  private final String caller;
  private final int minThreads;
  private final Optional<Site> parked;

  private Waits(Stack stack, Frame frame) {
    this.frame = frame;
    caller = stack.callerOf(frame);
    minThreads = stack.handlesRequest() ? 1 : stack.has(TASK) ? 2 : 4;
    parked = pool(stack).or(() -> synchronizer(stack));
  }

  /** Returns nothing for idle workers, timers and the JDK's own threads. */
  static Optional<Waits> at(Stack stack) {
    return stack.has(BACKGROUND)
        ? Optional.empty()
        : stack.site().map(frame -> new Waits(stack, frame));
  }

  /** Returns the site of a thread that was parked or in {@code Object.wait}, unless it was idle. */
  Optional<Site> parked() {
    return parked;
  }

  Site monitor(String type) {
    String lock = type.startsWith("[") ? "array" : Site.clipped(Stack.simpleName(type));
    return here("jfr_lock_wait", "waiting for a lock (" + lock + ")");
  }

  Site sleep() {
    return here("jfr_sleep", "sleeping");
  }

  Site socket(String peer, boolean reading) {
    String address = Site.clipped(peer);
    return new Site(
        Site.name(reading ? "jfr_socket_read" : "jfr_socket_write", "address", address),
        Kind.WAITING,
        (reading ? "waiting for a response from " : "waiting to send to ") + address,
        List.of(" in " + frame.label() + caller, " in " + frame.label()),
        minThreads);
  }

  /** The series is the code's, which may use any number of files. */
  Site file(String path) {
    Site site = here("jfr_file_io", "waiting for file I/O");
    List<String> details =
        List.of(path.isEmpty() ? caller : " (" + Site.clipped(path) + ")", caller);
    return new Site(site.name(), site.kind(), site.description(), details, minThreads);
  }

  private Optional<Site> pool(Stack stack) {
    return stack.frames().stream()
        .dropWhile(Frame::isJdk)
        .takeWhile(inner -> inner.vendor().equals(frame.vendor()))
        .filter(inner -> inner.is(POOL))
        .findFirst()
        .map(
            pool -> {
              String name = Stack.simpleName(pool.topLevelType());
              String what = pool.label().contains("Conn") ? "a connection" : "an object";
              return new Site(
                  Site.name("jfr_pool_wait", "pool", name),
                  Kind.WAITING,
                  "waiting for " + what + " from " + name,
                  List.of(stack.callerOf(pool)),
                  1);
            });
  }

  private Optional<Site> synchronizer(Stack stack) {
    Stack jdk = stack.insideJdk();
    Optional<Frame> lock = jdk.frames().stream().filter(inner -> inner.is(LOCK)).findFirst();
    if (lock.isPresent() && !jdk.has(SIGNAL)) {
      return Optional.of(monitor(lock.get().topLevelType()));
    }
    if (jdk.has(SEMAPHORE)) {
      return Optional.of(here("jfr_permit_wait", "waiting for a Semaphore"));
    }
    if (jdk.has(FULL_QUEUE)) {
      return Optional.of(here("jfr_queue_wait", "waiting for room in a queue"));
    }
    if (!jdk.has(RESULT) && !stack.handlesRequest()) {
      return Optional.empty();
    }
    return Optional.of(
        stack.insideLibraries().has(HTTP_CLIENT)
            ? forCaller(stack, "jfr_http_wait", "waiting for an HTTP response")
            : forCaller(stack, "jfr_thread_wait", "waiting for another thread"));
  }

  /** A client library waits in one place for all its callers, who call different services. */
  private Site forCaller(Stack stack, String metric, String activity) {
    if (caller.isEmpty() || !stack.insideLibraries().frames().contains(frame)) {
      return here(metric, activity);
    }
    String place = frame.label() + caller;
    return new Site(
        Site.name(metric, "site", place),
        Kind.WAITING,
        activity + " in " + place,
        List.of(),
        minThreads);
  }

  private Site here(String metric, String activity) {
    return new Site(
        Site.name(metric, "site", frame.label()),
        Kind.WAITING,
        activity + " in " + frame.label(),
        List.of(caller),
        minThreads);
  }
}
