package io.orcastrike.core.internal.protocol;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.core.internal.load.PlanLine;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanDigestTest {
  private static final Plan PLAN =
      Plan.named("shop")
          .target("https://shop.example")
          .load("even", arrivalRate(perSecond(10.5)).rampTo(perSecond(30), ofSeconds(20)))
          .scenario("browse", 3, _ -> {})
          .feed(Feeder.of("words", List.of("a", 1)).random())
          .scenario("buy", _ -> {})
          .load("random", arrivalRate(perSecond(7)).hold(ofSeconds(30)).poisson())
          .startAfter(ofSeconds(2))
          .scenario("search", _ -> {})
          .load("users", users(2).hold(ofSeconds(9)).pauseBetween(ofSeconds(1), ofSeconds(2)))
          .scenario("chat", _ -> {})
          .feed(Feeder.of("accounts", List.of(new Row(Map.of("id", "1", "name", "A")))).perUser())
          .load("batch", iterations(5).users(2).maxDuration(ofSeconds(8)).grace(ofSeconds(1)))
          .startAfter("users")
          .scenario("export", _ -> {})
          .threshold(Metric.errorRate().below(0.505))
          .threshold(Metric.p95().scenario("buy").below(ofSeconds(1)).over(ofSeconds(5)).abort())
          .threshold(Metric.max().eachRequest().except("login").below(ofSeconds(3)))
          .verify(Ledger.named("orders").usingUuids(), ofSeconds(5), (_, _) -> {})
          .build();

  @Test
  void changesOnlyWithTheProtocolsVersion() {
    PlanOverrides overrides = new PlanOverrides(1, 1, Optional.empty());
    List<PlanLine> lines = RunPlan.of(PLAN, overrides, getClass().getClassLoader()).canonical();

    assertThat(String.join(" ", PlanDigest.of(lines)))
        .as("leaders and drones compare these hashes, so a change raises Header.VERSION")
        .isEqualToIgnoringWhitespace(
            """
            011445c949d47c0e 068a2f2bba4ec4f8 9ffa59896483d338 a126a9744800037e 19cbb1d3f1990082
            7bad0c76b1fb5d33 84d4196410e4a7ae d71d63a6187b4a28 9e651d01e2911679 8afb40ca57916df4
            f55aadbc0bda57f0 b65235496025d913 9d987cecfa0fc3bb 1f3e3a8b0f3044b5 8293ce80cf59a017
            c5737dfac61e5327 884fffc2d3f20061 d1544247070906ed 86d158968dddb308 4b462d0d0c02a050
            238c4f16551ecb2b
            """);
  }

  @Test
  void comparesValuesAndNotWording() {
    List<PlanLine> leader = List.of(PlanLine.of("below 5%", 0.05));

    assertThat(PlanDigest.refusal(leader, PlanDigest.of(List.of(PlanLine.of("below 5 %", 0.05)))))
        .isEmpty();
    assertThat(PlanDigest.refusal(leader, PlanDigest.of(List.of(PlanLine.of("below 5%", 0.051)))))
        .contains("its plan differs from the leader's, first at: below 5%");
  }
}
