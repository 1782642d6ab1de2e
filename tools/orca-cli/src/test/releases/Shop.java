import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import java.io.IOException;

/** The test that {@code record} runs. It needs no service. */
public final class Shop implements LoadTest {
  /** Not a parameter, which would give the failed run a baseline of its own. */
  private static final boolean IS_BROKEN = System.getenv("SHOP_IS_BROKEN") != null;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("shop")
        .load("buyers", arrivalRate(perSecond(parameters.number("rate", 1))).hold(ofSeconds(10)))
        .scenario("buy", this::buy)
        .threshold(p95().eachRequest().below(ofSeconds(2)))
        .threshold(errorRate().below(0.01))
        .build();
  }

  private void buy(Iteration it) throws Exception {
    it.step("browse", () -> Thread.sleep(300));
    it.check("in stock", true);
    it.step(
        "pay",
        () -> {
          Thread.sleep(500);
          if (IS_BROKEN && it.random().nextBoolean()) {
            throw new IOException("payment refused");
          }
        });
  }
}
