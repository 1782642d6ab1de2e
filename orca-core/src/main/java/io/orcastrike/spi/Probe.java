package io.orcastrike.spi;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Experimental;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.TargetMetric;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Watches the system under test from the leader. Its series become part of the run's journal,
 * progress and result. A probe that fails or hangs causes a warning, and never stops the load.
 *
 * <p>If {@code orca-probes} is on the class path, a series of the kind {@code PENDING} or {@code
 * WAITING} counts as a queue in the diagnosis. To collect more than numbers, and to add findings of
 * your own, provide an {@link Analysis} too.
 *
 * <p>One probe may serve many runs, as in a capacity search.
 */
@Experimental
public interface Probe {

  /** Returns the probe's name for use in warnings; never with credentials. */
  String name();

  /**
   * Returns the passwords and tokens that the probe sends; none by default. A server may quote
   * them, so they are masked in what this probe records or throws. A secret of up to ten lowercase
   * letters is masked only in warnings and errors, since it may well be a part of a name.
   */
  default List<String> secrets() {
    return List.of();
  }

  /**
   * Starts watching in the background. Called before the drones are asked to join. The run waits 15
   * s for it, and then interrupts it.
   *
   * @return a handle that is closed after the load; the probe then has 10 s to record pending data
   * @throws Exception with the reason and a remedy; it is logged before the load starts, and
   *     becomes a warning of the result
   */
  AutoCloseable start(Recorder recorder) throws Exception;

  /**
   * Receives a probe's measurements. Each covers a period, by the leader's wall clock, and is
   * spread over the seconds of that period. Parts outside the load are dropped, as is NaN. Values
   * beyond 1e18, including infinity, count as 1e18, with a warning. If a metric's description
   * changes, the last one is kept.
   *
   * <p>A probe may have 100 metrics, plus 100 that thresholds name. Further ones cause a warning:
   * they are dropped, or combined into one if a threshold names them. A metric's texts are clipped
   * to 300 characters; a clipped source or name ends with a digest that keeps it distinct.
   *
   * <p>Safe for use by many threads, and never blocks for long.
   */
  @Experimental
  interface Recorder {
    /** Returns the names of the target's metrics and costs that the plan's thresholds check. */
    Set<String> required();

    /**
     * Records the value that a metric had during a period. Values in one second are averaged, the
     * highest is kept as its maximum, and seconds without one have no data.
     */
    void set(TargetMetric metric, Instant from, Instant to, double value);

    /**
     * Adds to a metric for a period, such as 1 for a thread that waited then. Values that overlap
     * are summed, and seconds without one count as 0. If the source also has metrics that are
     * {@linkplain #set set}, the series ends where the last of those does, and begins with the
     * first value of the source.
     */
    void add(TargetMetric metric, Instant from, Instant to, double value);

    /**
     * Records by how much a counter grew between two readings. The result has it as a {@linkplain
     * CostResult cost} per iteration. A probe may have 100 counters, plus those that thresholds
     * name. An amount that is not finite is dropped.
     *
     * @param source where it is read; the counters of one name in all sources are added up
     * @param name the {@linkplain Cost#id id} of a well-known cost, or any other name
     */
    void count(String source, String name, Instant from, Instant to, double amount);

    /**
     * Records a random sample of a cost, so that the result can name the methods behind it. Samples
     * of the warm-up and after the load are dropped.
     *
     * @param method the full name of the application's method; empty if it is unknown
     * @param label a short name of that method, such as {@code Cart.add}
     * @param weight how much of the cost the sample stands for; above 0
     */
    void sample(Cost cost, Instant time, String method, String label, double weight);

    /**
     * Returns the run's instance of an analysis, which all its probes share.
     *
     * @throws IllegalStateException if the class is not a provider of {@link Analysis}
     */
    <A extends Analysis> A analysis(Class<A> type);

    /**
     * Returns the second of the run for a time. It is negative before the load, and negative
     * infinity until the load's start is set. Iterations are counted by whole seconds, so a time
     * before the first iteration is at most 0, and one after the last is at least the end of that
     * second.
     */
    double second(Instant time);

    /** Returns the second of the run at which the warm-up is planned to end. */
    int measuredFrom();

    /**
     * Removes the secrets of the test and of this probe from a name that the target has sent. The
     * other methods do that themselves, but whatever goes to an {@link Analysis} needs this call.
     */
    String mask(String name);

    /**
     * Adds a warning to the result. Duplicates are dropped, and only a probe's first ten warnings
     * are kept.
     */
    void warn(String text);

    /**
     * Returns a new recorder for one of several replicas that the probe watches. It has limits of
     * its own, so the probe must limit the number of replicas. Equal warnings of replicas become
     * one that names them all. If a replica records nothing, the probe's costs are unknown, and
     * thresholds on the series of the others cannot pass. It counts as {@linkplain #present
     * present} from now on.
     *
     * @param name such as its address
     */
    default Recorder replica(String name) {
      return this;
    }

    /**
     * Notes whether this replica is a part of the target from now on. Thresholds expect no data
     * from it while it is not.
     */
    default void present(boolean isPresent) {}

    /**
     * Notes that a part of the target was not watched for the whole run, so that the costs that
     * probes of this class read are unknown.
     *
     * @param reason becomes a warning
     */
    default void missed(String reason) {
      warn(reason);
    }

    /**
     * Notes that the probe watches only one of several IP addresses of its host. Like {@link
     * #missed}, it makes costs unknown, and the result gets a {@link Fault.SeveralAddresses}.
     */
    default void severalAddresses() {
      missed("the host has several IP addresses");
    }
  }
}
