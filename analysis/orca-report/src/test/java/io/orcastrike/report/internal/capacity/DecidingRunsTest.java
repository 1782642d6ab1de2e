package io.orcastrike.report.internal.capacity;

import static io.orcastrike.report.capacity.Capacity.Outcome.FAILED;
import static io.orcastrike.report.capacity.Capacity.Outcome.INVALID;
import static io.orcastrike.report.capacity.Capacity.Outcome.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.capacity.DecidingRuns.TrialRun;
import io.orcastrike.testkit.SampleReports;
import org.junit.jupiter.api.Test;

class DecidingRunsTest {
  private DecidingRuns runs = DecidingRuns.NONE;

  @Test
  void keepsTheLastTrialsAtTheHighestPassAndTheLowestFailure() {
    add(400, FAILED);
    add(200, PASSED);
    add(220, FAILED);
    Trial pass = add(200, PASSED);
    Trial failure = add(220, FAILED);
    add(100, PASSED);
    add(300, FAILED);
    add(210, INVALID);

    assertThat(runs.highestPass().map(TrialRun::trial)).containsSame(pass);
    assertThat(runs.lowestFailure().map(TrialRun::trial)).containsSame(failure);
  }

  @Test
  void showsTheLastTrialIfNonePassed() {
    add(400, FAILED);
    Trial last = add(200, INVALID);

    assertThat(runs.best().map(TrialRun::trial)).containsSame(last);
    assertThat(runs.highestPass()).isEmpty();
  }

  private Trial add(double rate, Outcome outcome) {
    Trial trial = SimulatedTarget.trial(rate, outcome);
    runs = runs.plus(trial, SampleReports.passed());
    return trial;
  }
}
