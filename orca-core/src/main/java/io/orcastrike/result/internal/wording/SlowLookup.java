package io.orcastrike.result.internal.wording;

import io.orcastrike.api.client.Phase;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A DNS lookup that accounts for most of a run's longest request. Only the first requests to a host
 * wait for one, so it explains only trouble at the start.
 */
record SlowLookup(Duration length) {
  static final String ADVICE = "check the name server, and run the test again";

  /** Allows for the start of the first request, and for times that are rounded to seconds. */
  private static final Duration SLACK = Duration.ofSeconds(3);

  static Optional<SlowLookup> of(RunReport report) {
    Duration longest = report.measured().includingFailures().max().orElse(Duration.ZERO);
    return Stream.of(report.measured(), report.warmUp())
        .flatMap(run -> ThresholdResults.phases(run, Phase.DNS))
        .flatMap(phase -> phase.max().stream())
        .max(Duration::compareTo)
        .filter(it -> it.compareTo(WaitTimes.SLOW_LOOKUP) > 0)
        .filter(it -> it.multipliedBy(2).compareTo(longest) > 0)
        .map(SlowLookup::new);
  }

  /** Returns the lookup if it explains a breach. */
  static Optional<SlowLookup> behind(Breach breach) {
    Optional<Duration> end =
        breach.result().period().filter(it -> it.bursts().isEmpty()).flatMap(FailurePeriod::until);
    boolean isOfWaits =
        breach.hasFailed(Breach.Topic.SPEED) || breach.hasFailed(Breach.Topic.ERRORS);
    return end.filter(_ -> isOfWaits)
        .flatMap(time -> of(breach.report()).filter(it -> it.lastedUntil(time)))
        .filter(
            it ->
                new Failures(breach.report())
                    .behind(breach.worst().faults())
                    .allMatch(it::explains));
  }

  boolean explains(ErrorGroup error) {
    return error.key().status() == 0 && lastedUntil(error.lastAt());
  }

  boolean explains(Fault fault) {
    return fault instanceof Fault.Stall it && lastedUntil(it.since().plus(it.length()));
  }

  private boolean lastedUntil(Duration time) {
    return time.compareTo(length.plus(SLACK)) <= 0;
  }
}
