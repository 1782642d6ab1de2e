package io.orcastrike.core.internal.load;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import java.util.Optional;

/** Small plans. */
public final class Plans {
  static final PlanOverrides SHAPE = new PlanOverrides(42, 1, Optional.empty());

  private Plans() {}

  public static Plan of(LoadProfile profile, Scenario body) {
    return Plan.named("plan").load("load", profile).scenario("scenario", body).build();
  }

  /** Returns a plan that declares targets. */
  public static Plan to(String... targets) {
    Plan.Builder plan = Plan.named("plan");
    for (String target : targets) {
      plan.target(target);
    }
    LoadProfile profile = LoadProfile.iterations(1);
    return plan.load("load", profile).scenario("scenario", _ -> {}).build();
  }

  public static RunPlan runPlan(Plan plan) {
    return RunPlan.of(plan, SHAPE, Plans.class.getClassLoader());
  }
}
