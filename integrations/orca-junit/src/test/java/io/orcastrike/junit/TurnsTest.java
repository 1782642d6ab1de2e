package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.OutputOnFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

@Timeout(120)
@ExtendWith(OutputOnFailure.class)
class TurnsTest {
  @Test
  @Tag("slow")
  void runsTheLoadOfParallelTestsInTurn(@TempDir Path reports) {
    String parallel = "junit.jupiter.execution.parallel.";
    Events tests =
        EngineTestKit.engine("junit-jupiter")
            .configurationParameter("orca.out", reports.toString())
            .configurationParameter("orca.maxLag", "1h")
            .configurationParameter(parallel + "enabled", "true")
            .configurationParameter(parallel + "mode.default", "concurrent")
            .configurationParameter(parallel + "config.strategy", "fixed")
            .configurationParameter(parallel + "config.fixed.parallelism", "4")
            .selectors(selectClass(Parallel.class))
            .execute()
            .testEvents();

    assertThat(tests.failed().list()).isEmpty();
    assertThat(tests.succeeded().count()).isEqualTo(4);
  }

  @Test
  void stopsWaitingWhenInterrupted() throws InterruptedException {
    Turns turns = new Turns();
    turns.take("first");

    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> turns.take("second")).isInstanceOf(InterruptedException.class);

    turns.release();
    turns.take("third");
  }

  private static Plan once(Scenario scenario) {
    return Plan.named("once").load("load", iterations(1)).scenario("visit", scenario).build();
  }

  /** Fails if another run visits meanwhile. */
  static final class Alone implements LoadTest {
    private static final AtomicInteger VISITS = new AtomicInteger();

    @Override
    public Plan plan(Parameters parameters) {
      return once(
          it -> {
            int visit = VISITS.incrementAndGet();
            it.step("visit", () -> Thread.sleep(Duration.ofSeconds(1)));
            it.require("alone", VISITS.get() == visit);
          });
    }
  }

  @ExtendWith(OrcaExtension.class)
  static final class Parallel {
    @OrcaTest(Alone.class)
    void annotated() {}

    @OrcaTest(Alone.class)
    void annotatedAndInCode(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Alone::new));
    }

    @Test
    void inCode(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Alone::new));
    }

    @Test
    void nested(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(() -> _ -> once(_ -> orca.run(Orca.test(Alone::new)))));
    }
  }
}
