package io.orcastrike.core.internal.protocol;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.secret.SecretMask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemandTest {
  private final Parameters parameters = Parameters.of(Map.of(), _ -> Optional.of("Tenant7"));
  private final Plan.Builder plan = Plan.named("shop");

  private Demand offered(Feeder<?>... feeders) {
    var scenario = plan.load("all", iterations(9).users(3)).scenario("buy", _ -> {});
    List.of(feeders).forEach(scenario::feed);
    PlanOverrides overrides = new PlanOverrides(1, 1, Optional.empty());
    RunPlan run = RunPlan.of(scenario.build(), overrides, getClass().getClassLoader());
    return Demand.offered(run, new SecretMask(parameters)::findsInHost);
  }

  @Test
  void omitsOnlyTargetsThatContainSecret() {
    plan.target("https://" + parameters.secret("tenant").reveal() + ".example");
    plan.target("https://shop.example").target("[::1]:80");

    assertThat(offered().targets()).containsExactly("shop.example:443", "[0:0:0:0:0:0:0:1]:80");
  }

  @Test
  void doesNotLackTargetsIfAllAreSecret() {
    plan.target("https://" + parameters.secret("tenant").reveal());

    Demand demand = offered();
    assertThat(demand.targets()).isEmpty();
    assertThat(demand.lacksTargets()).isFalse();
  }

  @Test
  void statesTargetsButNoLoadIfRowsComeFromSetUp() {
    plan.target("https://shop.example");

    assertThat(offered(Feeder.fromSetUp("accounts", List::of)))
        .isEqualTo(new Demand(false, 0, 0, 0, false, List.of("shop.example:443")));
  }

  @Test
  void limitsNumberOfTargets() {
    for (int port = 1; port <= 501; port++) {
      plan.target("shop.example:" + port);
    }

    assertThat(offered().targets()).hasSize(500);
  }

  @Test
  void rejectsMalformedTarget() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Demand(false, 0, 0, 0, false, List.of("no port")));
  }
}
