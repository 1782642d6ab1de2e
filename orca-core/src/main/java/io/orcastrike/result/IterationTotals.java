package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * Iteration counts, including warm-up. They always balance: planned = started + dropped +
 * notReached + undelivered. At the end, started = succeeded + failed + interrupted.
 *
 * <p>Iterations that a lost drone reported in time count as usual. The rest of its planned
 * iterations are undelivered, including those started after its last report. User workloads plan
 * nothing in advance, so they have no undelivered iterations.
 *
 * <p>Immutable.
 *
 * @param planned due in the whole plan; with users, as many as were started
 * @param started begun
 * @param succeeded whose code returned
 * @param failed whose code threw, or which were stuck in a request after the load
 * @param interrupted which were still running when the grace period ended, the run was aborted, a
 *     drone lost its lease, or a lost drone was last heard
 * @param dropped due, and not begun
 * @param notReached not yet due when the run ended
 * @param undelivered planned for a lost drone, with unknown outcome
 */
@Experimental
public record IterationTotals(
    long planned,
    long started,
    long succeeded,
    long failed,
    long interrupted,
    Dropped dropped,
    long notReached,
    long undelivered) {

  /** Nothing counted. */
  public static final IterationTotals ZERO = new IterationTotals(0, 0, 0, 0, 0, Dropped.ZERO, 0, 0);

  /**
   * Iterations that were due and not begun, by cause.
   *
   * @param limit the target is slow: too many were in flight
   * @param generator the drone was more than 1 s late for reasons of its own
   * @param late the drone learned of the start too late
   */
  @Experimental
  public record Dropped(long limit, long generator, long late) {
    /** None. */
    public static final Dropped ZERO = new Dropped(0, 0, 0);

    /** Returns the sum. */
    public long total() {
      return limit + generator + late;
    }

    /** Returns the sum of both, by cause. */
    public Dropped plus(Dropped other) {
      return new Dropped(limit + other.limit, generator + other.generator, late + other.late);
    }
  }

  /** Returns the sum of both. */
  public IterationTotals plus(IterationTotals other) {
    return new IterationTotals(
        planned + other.planned,
        started + other.started,
        succeeded + other.succeeded,
        failed + other.failed,
        interrupted + other.interrupted,
        dropped.plus(other.dropped),
        notReached + other.notReached,
        undelivered + other.undelivered);
  }

  /** Returns how many ended, in whatever way. */
  public long ended() {
    return succeeded + failed + interrupted;
  }

  /** Tells whether every planned iteration is accounted for, and every started one ended. */
  public boolean balanced() {
    return planned == started + dropped.total() + notReached + undelivered && started == ended();
  }
}
