package io.orcastrike.core.internal.ledger;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.UsageException;
import io.orcastrike.core.internal.ledger.Writes.Kind;
import io.orcastrike.core.internal.ledger.Writes.Range;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Numbers and records the writes of one drone.
 *
 * <p>Safe for use by many threads; {@link #cut} by one.
 */
public final class WriteRecorder {
  /** A recorder for a plan without ledgers. */
  public static final WriteRecorder NONE = new WriteRecorder(WriteIds.of("", List.of()), 0);

  /** Keeps each part well below the size of a message. */
  private static final int MAX_RANGES = 2_000;

  private final Map<String, Log> logs = new LinkedHashMap<>();

  private final Function<Ledger, Log> finder;

  /**
   * Creates a recorder.
   *
   * @param drone its index in the team
   */
  public WriteRecorder(WriteIds ids, int drone) {
    ids.ledgers().forEach(ledger -> logs.put(ledger, new Log(ledger, ids.series(ledger, drone))));
    this.finder = ledger -> log(ledger.name());
  }

  private WriteRecorder(Function<Ledger, Log> finder) {
    this.finder = finder;
  }

  /** Returns a recorder that only hands out ids, for an iteration without a plan. */
  public static WriteRecorder forAnyLedger(long iteration) {
    IdSeries plain = new IdSeries("write-" + iteration + "-", false);
    IdSeries uuids =
        WriteIds.of(plain.start(), List.of(Ledger.named("").usingUuids())).series("", 0);
    Log ofPlain = new Log("", plain);
    Log ofUuids = new Log("", uuids);
    return new WriteRecorder(ledger -> ledger.usesUuids() ? ofUuids : ofPlain);
  }

  /** Returns the log of a ledger, as {@link #log(String)} does, but also without a plan. */
  public Log log(Ledger ledger) {
    return finder.apply(ledger);
  }

  /**
   * Returns the log of a ledger.
   *
   * @throws UsageException if the plan does not have the ledger
   */
  public Log log(String ledger) {
    Log log = logs.get(ledger);
    if (log == null) {
      throw new UsageException(
          "the plan must declare ledger \"%s\" with verify(...)".formatted(ledger));
    }
    return log;
  }

  /**
   * Takes what was recorded since the last cut. A write is never listed as acknowledged before it
   * is listed as attempted or resent, so any start of the list is true by itself.
   *
   * @param isLast whether to refuse further writes, which the leader would take for unexpected
   */
  public List<Writes> cut(boolean isLast) {
    List<Writes> parts = new ArrayList<>();
    logs.values().forEach(log -> log.cut(isLast, parts));
    return parts;
  }

  /** The writes to one ledger. */
  public static final class Log {
    private final String ledger;
    private final IdSeries ids;
    private final List<Writes> attempted = new ArrayList<>();
    private final Set<Long> open = new HashSet<>();
    private LongStream.Builder resent = LongStream.builder();
    private LongStream.Builder acknowledged = LongStream.builder();
    private int second;
    private long firstOfSecond;
    private long next;
    private boolean isClosed;

    private Log(String ledger, IdSeries ids) {
      this.ledger = ledger;
      this.ids = ids;
    }

    /**
     * Records that a write begins, and returns its counter.
     *
     * @param now the second of the run
     * @throws IllegalStateException after the last cut
     */
    public synchronized long attempt(int now) {
      if (isClosed) {
        throw new IllegalStateException("the load has ended");
      }
      if (now > second) {
        endRange();
        second = now;
      }
      open.add(next);
      return next++;
    }

    public String id(long counter) {
      return ids.id(counter);
    }

    /** Records how a write ended. */
    public synchronized void end(long counter, boolean isAcknowledged, boolean wasResent) {
      open.remove(counter);
      if (wasResent) {
        resent.add(counter);
      }
      if (isAcknowledged) {
        acknowledged.add(counter);
      }
    }

    private void endRange() {
      if (next > firstOfSecond) {
        attempted.add(
            new Writes(ledger, Kind.ATTEMPTED, second, List.of(new Range(firstOfSecond, next))));
        firstOfSecond = next;
      }
    }

    private void cut(boolean isLast, List<Writes> parts) {
      LongStream cutResent;
      LongStream cutAcknowledged;
      synchronized (this) {
        isClosed = isLast;
        if (isLast) {
          // Nobody will learn whether these were sent again, so two copies prove nothing.
          open.forEach(resent::add);
        }
        endRange();
        parts.addAll(attempted);
        attempted.clear();
        cutResent = resent.build();
        cutAcknowledged = acknowledged.build();
        resent = LongStream.builder();
        acknowledged = LongStream.builder();
      }
      add(Kind.RESENT, cutResent, parts);
      add(Kind.ACKNOWLEDGED, cutAcknowledged, parts);
    }

    private void add(Kind kind, LongStream counters, List<Writes> parts) {
      long[] sorted = counters.sorted().toArray();
      List<Range> ranges = new ArrayList<>();
      int first = 0;
      for (int i = 0; i < sorted.length; i++) {
        boolean isLast = i + 1 == sorted.length;
        if (isLast || sorted[i + 1] != sorted[i] + 1) {
          ranges.add(new Range(sorted[first], sorted[i] + 1));
          first = i + 1;
        }
        if (isLast || ranges.size() == MAX_RANGES) {
          parts.add(new Writes(ledger, kind, 0, ranges));
          ranges.clear();
        }
      }
    }
  }
}
