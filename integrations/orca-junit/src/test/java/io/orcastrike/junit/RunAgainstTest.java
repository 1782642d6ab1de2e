package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.OutputOnFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Pairs under JUnit. */
@Timeout(60)
@Tag("slow")
@ExtendWith(OutputOnFailure.class)
class RunAgainstTest {
  @TempDir Path reports;

  /** Runs only when a test below selects it. */
  @ExtendWith(OrcaExtension.class)
  static class SlowerBuild {
    @Test
    void isNoWorse(OrcaRunner orca) throws Exception {
      LoadTest test =
          parameters -> {
            long millis = parameters.integer("millis", 0);
            return Plan.named("shop")
                .load("buyers", arrivalRate(perSecond(10)).hold(ofSeconds(5)))
                .scenario("buy", it -> it.step("pay", () -> Thread.sleep(millis)))
                .build();
          };
      orca.runAgainst(
          Orca.test(() -> test).clock(new FreezeProofClock()).parameter("millis", 300),
          Map.of("millis", "20"));
    }
  }

  private List<String> failures(String setting, String value) {
    return EngineTestKit.engine("junit-jupiter")
        .configurationParameter("orca.out", reports.toString())
        .configurationParameter("orca.maxLag", "1h")
        .configurationParameter(setting, value)
        .selectors(selectClass(SlowerBuild.class))
        .execute()
        .testEvents()
        .assertStatistics(tests -> tests.started(1))
        .failed()
        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
        .map(result -> String.valueOf(result.getThrowable().orElseThrow().getMessage()))
        .toList();
  }

  @Test
  void failsASlowerBuild() {
    assertThat(failures("orca.smoke", "false"))
        .singleElement()
        .asString()
        .contains("WORSE", "than in the old build", "-Dorca.baselineAccept=true", "report.html");
  }

  @ParameterizedTest
  @CsvSource({"orca.baselineAccept, true", "orca.minDifference, 1m", "orca.smoke, true"})
  void appliesTheSettings(String setting, String value) {
    assertThat(failures(setting, value)).isEmpty();
  }
}
