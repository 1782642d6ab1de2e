package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Script;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Searches whose visitors stay for 3 s, while a trial measures for 1 s. */
@Timeout(60)
@Tag("machine")
class JourneySearchTest {
  private static final Threshold FEW_ERRORS = Metric.errorRate().iterations().below(0.2);

  @TempDir Path folder;

  /** A target that fails with more than 60 visitors has a capacity of 20 a second. */
  private final AtomicInteger visitors = new AtomicInteger();

  private final List<String> trialTimes = new ArrayList<>();

  @Test
  void failsRateThatOverloadsTargetOnlyOnceVisitorsHaveAccumulated() throws Exception {
    Trial trial = onlyTrial(search(this::visit, 50, FEW_ERRORS));

    assertThat(trial.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(trial.errorRate().orElseThrow()).as("one of two steps").isBetween(0.4, 0.6);
    assertThat(trial.faults().toString()).contains("not crowded");
    assertThat(ProgressLog.line(1, trial)).contains("%, limit ");
    assertThat(trialTimes).hasSize(2);
    assertThat(trialTimes.getLast()).startsWith("An iteration lasts ");
    assertThat(folder.resolve("trial-00/result.json")).exists();
    assertThat(folder.resolve("trial-01/result.json")).exists();
  }

  @Test
  void passesRateBelowCapacityWithoutWarningOfLastJourneys() throws Exception {
    CapacityResult result =
        search(
            this::visit,
            10,
            Metric.p50().below(ofSeconds(2)),
            Metric.throughput().iterations().above(perSecond(5)),
            Metric.throughput().step("pay").above(perSecond(5)));
    RunReport report = result.best().orElseThrow();

    assertThat(onlyTrial(result).outcome()).as("%s", report.reasons()).isEqualTo(Outcome.PASSED);
    assertThat(onlyTrial(result).achieved().orElseThrow()).isBetween(7.0, 10.0);
    assertThat(report.measured().iterations().throughput().orElseThrow()).isBetween(7.0, 13.0);
    assertThat(report.iterationTotals().interrupted()).isPositive();
    assertThat(report.faults()).isEmpty();
  }

  @Test
  void countsFailureBeforeLengthOfJourneyIsKnown() throws Exception {
    Scenario broken =
        it -> {
          visit(it);
          it.require("paid", false);
        };

    assertThat(onlyTrial(search(broken, 10, FEW_ERRORS)).outcome()).isEqualTo(Outcome.FAILED);
    assertThat(trialTimes).hasSize(1);
  }

  @Test
  void doesNotTakeStragglerForJourney() throws Exception {
    search(it -> it.pause(it.number() == 199 ? ofSeconds(3) : Duration.ZERO), 200, FEW_ERRORS);

    assertThat(trialTimes).containsExactly("Each load is measured for 1 s.");
  }

  private void visit(Iteration it) throws Exception {
    visitors.incrementAndGet();
    try {
      it.step("enter", () -> "welcome");
      it.pause(ofMillis(3_000));
      it.step("pay", () -> it.require("not crowded", visitors.get() <= 60));
    } finally {
      visitors.decrementAndGet();
    }
  }

  private CapacityResult search(Scenario body, double rate, Threshold... thresholds)
      throws Exception {
    Script script = new Script().load(arrivalRate(perSecond(rate)).hold(ofSeconds(9)), body);
    return CapacityFinder.of(() -> script.run().drones(2).maxLag(ofSeconds(30)))
        .thresholds(List.of(thresholds))
        .from(rate)
        .settle(Duration.ZERO)
        .hold(ofSeconds(1))
        .maxTrials(1)
        .folder(folder)
        .build()
        .find(
            new CapacityFinder.Listener() {
              @Override
              public void planned(String trialTime) {
                trialTimes.add(trialTime);
              }
            });
  }

  private static Trial onlyTrial(CapacityResult result) {
    assertThat(result.capacity().trials()).hasSize(1);
    return result.capacity().trials().getFirst();
  }
}
