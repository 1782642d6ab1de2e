package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.redirected;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;

/** A limit on the unexpected redirects of a request is a plain share. */
class RedirectLimitTest extends Cases {
  @Case
  void failsIfTheShareIsAboveTheLimit(int drones) throws Exception {
    limit(0.2);
    assertThat(failed(assertFails(drones, Kind.REDIRECTED)).getFirst().observed()).hasValue(0.25);
  }

  @Case
  void passesWithoutAWarningIfTheShareIsWithinTheLimit(int drones) throws Exception {
    limit(0.3);
    assertPasses(drones);
  }

  private void limit(double share) {
    plan.load("customers", open(10, 10))
        .scenario("visit", this::visit)
        .threshold(redirected("account").atMost(share));
  }

  private void visit(Iteration it) throws Exception {
    ClientRequest request = ClientIteration.of(it).request("account");
    if (it.number() % 2 == 0) {
      request.redirected("/sale", it.number() % 4 == 0);
    }
    request.run(() -> true);
  }
}
