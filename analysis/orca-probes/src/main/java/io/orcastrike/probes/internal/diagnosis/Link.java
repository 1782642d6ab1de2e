package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** One step on the way from the delayed requests to their cause. {@link Sentences} words it. */
sealed interface Link {
  /** A link that consists of threads, whose own wait the next link explains. */
  sealed interface OfThreads extends Link {
    Threads threads();
  }

  /**
   * The value of a series in the slow seconds.
   *
   * @param inUse for the queue of a pool, how much of the pool was in use
   */
  record Measured(TargetMetric metric, double value, OptionalDouble inUse) implements Link {
    Measured(TargetMetric metric, double value) {
      this(metric, value, OptionalDouble.empty());
    }
  }

  /** Requests without a thread, which may not even have reached the service. */
  record Threadless(double requests, boolean mayBeInFront) implements Link {}

  /**
   * Request threads that wait for no other known thread.
   *
   * @param site where they are, or the line that logs while they wait for their turn
   */
  record AtLine(Threads threads, Site site, Optional<Bottleneck> bottleneck) implements OfThreads {}

  /** Request threads in one method, which are spread over its lines and calls. */
  record InParts(Breakdown breakdown, int dumps) implements OfThreads {
    @Override
    public Threads threads() {
      return breakdown.threads();
    }
  }

  /**
   * Request threads that wait for other threads.
   *
   * @param queue the metric that counts them, if they wait for a pool
   * @param users how many threads used that pool
   */
  record Waiting(
      Threads threads, Optional<TargetMetric> queue, double users, Optional<Bottleneck> bottleneck)
      implements OfThreads {}

  /** The threads that hold what others wait for. */
  record Holding(Threads waiting, Holders holders) implements OfThreads {
    @Override
    public Threads threads() {
      return holders.named();
    }

    boolean wantsSecondConnection() {
      return waiting.activity() == Activity.POOL && threads().activity() == Activity.POOL;
    }
  }

  /** The busy threads of an executor. */
  record Working(BusyPool pool, Holders workers) implements OfThreads {
    @Override
    public Threads threads() {
      return workers.named();
    }
  }

  /** A pool with too few users to explain why threads wait for it. */
  record Unused(Threads waiting, double users) implements Link {}

  /** Such a pool, if the waiting ended by itself. */
  record UnusedForATime(Unused pool) implements Link {}

  /**
   * A database that refused connections, or did not answer.
   *
   * @param name empty if only one database was watched
   * @param wasSilent whether it did not answer
   * @param wereSlow false if the requests failed without a wait
   */
  record Outage(String name, boolean wasSilent, List<Period> periods, boolean wereSlow)
      implements Link {
    /** Seconds of the run; the end is exclusive. */
    record Period(int from, int to) {}
  }

  /** Virtual threads that were pinned to their carriers. */
  record Pinned(Threads threads) implements Link {}

  /** Threads in a deadlock, or behind one. */
  record Deadlocked(Threads threads) implements Link {}

  /** Sessions of a database that were like the given one. */
  record Sessions(Session usual, double count) implements Link {}

  /**
   * A statement that ran in the slow seconds.
   *
   * @param perIteration its calls for each iteration of the whole load
   * @param millis the time of one call in the slow seconds
   * @param rows of one call in the whole load, like the blocks
   * @param ofDatabase its share of the time of all statements in the slow seconds
   */
  record Statement(
      String text,
      Flaw flaw,
      double perIteration,
      double millis,
      double rows,
      double blocks,
      double ofDatabase)
      implements Link {}

  /** What is wrong with a statement. */
  enum Flaw {
    NONE,
    READS_TOO_MUCH,
    RETURNS_TOO_MUCH,
    REPEATED,
    /** It takes half of the time of a slow request, or of all requests together. */
    SLOW
  }
}
