package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The result of one drone in the team.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface DroneResult {
  /** Returns its index in the team, from 0. */
  int number();

  /** Returns the display name. */
  String name();

  /** Returns the id of the drone process, new for each start. */
  String process();

  /** Returns its version of Orca; empty if that is unknown, as in an IDE. */
  Optional<String> orcaVersion();

  /** Returns how it ended. */
  State state();

  /** Returns its iteration counts. */
  IterationTotals iterationTotals();

  /**
   * Returns how many requests it made after the warm-up. Those of all drones add up to the {@link
   * Stats#count count} of {@link RunReport#measured}.
   */
  long requests();

  /** Returns how many of its {@link #requests} failed. */
  long failedRequests();

  /**
   * Returns the times of its successful {@link #requests}, in microseconds. Those of all drones add
   * up to the {@link Stats#timesMicros times} of {@link RunReport#measured}.
   */
  Distribution requestTimesMicros();

  /**
   * Returns the microseconds that iterations started late because of the drone, excluding warm-up.
   */
  Distribution lagMicros();

  /** Returns the microseconds that a virtual thread woken every 10 ms woke late. */
  Distribution wakeUpLagMicros();

  /**
   * Returns how long after the agreed time its load started, by the leader's clock; negative if
   * early. It is empty if its final report did not arrive.
   */
  Optional<Duration> startSkew();

  /**
   * Returns the skew's error bound, either way: half the shortest round trip used to compare the
   * clocks.
   */
  Optional<Duration> startSkewBound();

  /** Returns the worst per-second values; empty if it reported none. */
  Optional<DroneHealth> health();

  /**
   * Returns the settings that its clients reported, such as the protocol: the distinct values of
   * each name, sorted.
   */
  Map<String, List<String>> setup();

  /** Returns the free-form results that the test handed back. */
  Map<String, String> results();

  /** Returns the problems that affect its numbers. */
  List<String> warnings();

  /** How a drone ended. */
  @Experimental
  enum State {
    /** All it recorded has arrived, and its totals agree. */
    COMPLETE,
    /** Its data is not complete. */
    INCOMPLETE
  }

  /** Returns how late the drone was at a percentile: starts or wake-ups. */
  default Optional<Duration> lag(double percent) {
    return Durations.ofMicros(
        LongStream.concat(
                lagMicros().percentile(percent).stream(),
                wakeUpLagMicros().percentile(percent).stream())
            .max());
  }
}
