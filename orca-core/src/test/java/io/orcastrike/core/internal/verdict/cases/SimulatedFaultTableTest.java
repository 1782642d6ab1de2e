package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.Iteration;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses the faults of a service with the kinds of load, under the thresholds that {@code orca
 * new} writes. Most faults begin only 20 s before the end, so that they affect few of the requests.
 */
@Tag("slow")
class SimulatedFaultTableTest extends Cases {
  private static final int SECONDS = 120;
  private static final int FAULT_BEGINS = SECONDS - 20;
  private static final long USUAL_MILLIS = 100;
  private static final long TIMEOUT_MILLIS = 10_000;

  enum Service {
    HEALTHY,
    DOWN_FROM_THE_START,
    DIES,
    HANGS,
    ONE_REQUEST_HANGS,
    ONE_REQUEST_FAILS,
    BECOMES_SLOW
  }

  enum Load {
    FAST_USERS,
    THINKING_USERS,
    ARRIVALS
  }

  static Stream<Arguments> cells() {
    return Stream.of(Service.values())
        .flatMap(service -> Stream.of(Load.values()).map(load -> Arguments.of(service, load)));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void passesOnlyAHealthyService(Service service, Load load) throws Exception {
    plan.load(
            "buyers",
            switch (load) {
              case FAST_USERS -> users(3).hold(ofSeconds(SECONDS));
              case THINKING_USERS -> users(12).hold(ofSeconds(SECONDS));
              case ARRIVALS -> open(5, SECONDS);
            })
        .scenario(
            "buy",
            it -> {
              for (String step : List.of("home", "pay")) {
                request(it, step, service);
                if (load == Load.THINKING_USERS) {
                  it.pause(ofSeconds(1), ofSeconds(3));
                }
              }
            })
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01));

    if (service == Service.HEALTHY) {
      assertPasses(3);
    } else {
      assertVerdict(3, Verdict.FAILED);
    }
  }

  private void request(Iteration it, String step, Service service) throws Exception {
    boolean isAffected =
        switch (service) {
          case DOWN_FROM_THE_START -> true;
          case ONE_REQUEST_HANGS, ONE_REQUEST_FAILS -> now() >= FAULT_BEGINS && step.equals("pay");
          default -> now() >= FAULT_BEGINS;
        };
    switch (isAffected ? service : Service.HEALTHY) {
      case HEALTHY -> call(it, step, USUAL_MILLIS);
      case DOWN_FROM_THE_START, DIES -> refuse(it, step, 1);
      case HANGS, ONE_REQUEST_HANGS -> timeOut(it, step, TIMEOUT_MILLIS);
      case ONE_REQUEST_FAILS -> refuse(it, step, USUAL_MILLIS);
      case BECOMES_SLOW -> call(it, step, 2_000);
    }
  }
}
