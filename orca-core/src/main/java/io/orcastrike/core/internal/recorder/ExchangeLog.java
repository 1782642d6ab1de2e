package io.orcastrike.core.internal.recorder;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what one drone sends and receives, if trace logging is on: everything of the first
 * iterations, and the first failures.
 *
 * <p>Whether a request fails is known only at its end. So each thread holds its exchanges, not yet
 * formatted, and a request that ends takes those that its thread has added since it began.
 *
 * <p>Safe for use by many threads.
 */
final class ExchangeLog {
  private static final Logger LOG = LoggerFactory.getLogger("io.orcastrike.exchanges");
  private static final int LOGGED_ITERATIONS = 10;
  private static final int LOGGED_FAILURES = 10;

  /** Enough for a request that follows its redirects twice, as after a new login. */
  private static final int MAX_HELD = 32;

  private final ErrorReader reader;
  private final boolean isAllowed;
  private final AtomicLong failures = new AtomicLong();

  @SuppressWarnings("ThreadLocalUsage") // drones in one process must not share it
  private final ThreadLocal<Deque<Exchange>> held = ThreadLocal.withInitial(ArrayDeque::new);

  /** Outlasts its request, since the test may fail only when it reads the response. */
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<@Nullable Exchange> latest = new ThreadLocal<>();

  private record Exchange(Source source, long at, Supplier<String> text) {}

  /** The iteration that an entry belongs to. */
  record Source(String workload, String scenario, long number) {
    private boolean isAmongFirst() {
      return number < LOGGED_ITERATIONS;
    }

    @Override
    public String toString() {
      return workload + " / " + scenario + ", iteration " + number;
    }
  }

  ExchangeLog(ErrorReader reader, boolean isAllowed) {
    this.isAllowed = isAllowed;
    this.reader = reader;
  }

  /** Tells whether there is a log. Call the other methods only if there is. */
  boolean isOn() {
    // In this order a warm-up takes the same branch as the load, so its compiled code stays valid.
    return LOG.isTraceEnabled() && isAllowed;
  }

  /**
   * Logs an exchange of the calling thread, or holds it in case its request fails.
   *
   * @param isInStep if not, only a request that is recorded next can take it, so it replaces what
   *     the thread holds
   */
  void add(
      Source source, long nanos, boolean isInStep, Supplier<String> text, List<String> tokens) {
    if (source.isAmongFirst()) {
      LOG.trace("{}\n{}", source, reader.with(tokens).quoted(text.get()));
    } else if (failures.get() < LOGGED_FAILURES) {
      Deque<Exchange> own = held.get();
      if (!isInStep) {
        own.clear();
      } else if (own.size() == MAX_HELD) {
        own.removeFirst();
      }
      own.addLast(new Exchange(source, nanos, text));
      latest.set(own.getLast());
    } else {
      held.remove();
      latest.remove();
    }
  }

  /** Lets go of the exchanges of a step that has ended, and logs them if it is an early failure. */
  void ended(
      Source source,
      String step,
      long beginNanos,
      @Nullable Throwable failure,
      List<String> tokens) {
    List<Exchange> exchanges = takeSince(beginNanos);
    if (failure != null) {
      log(source, '"' + step + '"', failure, exchanges, reader.with(tokens));
    }
  }

  /** Logs an early error outside any step, with the last exchange of its iteration and thread. */
  void failed(Source source, Throwable failure, List<String> tokens) {
    List<Exchange> last =
        Stream.ofNullable(latest.get()).filter(each -> each.source().equals(source)).toList();
    log(source, "the iteration", failure, last, reader.with(tokens));
  }

  private void log(
      Source source, String what, Throwable failure, List<Exchange> exchanges, ErrorReader ofUser) {
    if (failures.incrementAndGet() > LOGGED_FAILURES && !source.isAmongFirst()) {
      return;
    }
    StringBuilder text = new StringBuilder();
    for (Exchange each : exchanges) {
      text.append('\n').append(ofUser.quoted(each.text().get()).stripTrailing()).append('\n');
    }
    LOG.trace("{}: {} FAILED: {}{}", source, what, ofUser.message(failure), text);
  }

  private List<Exchange> takeSince(long nanos) {
    Deque<Exchange> own = held.get();
    List<Exchange> taken = new ArrayList<>();
    while (!own.isEmpty() && own.getLast().at() - nanos >= 0) {
      taken.add(own.removeLast());
    }
    return taken.reversed();
  }
}
