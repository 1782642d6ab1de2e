package io.orcastrike.core.internal.load;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a run that override or add to its plan.
 *
 * <p>Immutable.
 *
 * @param seed of everything random
 * @param maxDuration when every load ends at the latest
 * @param steady the load instead of the plan's own; empty: as planned
 * @param thresholds instead of the plan's own; none: as planned
 * @param isSmoke whether checks count in the warm-up too, which may be all of a smoke run
 */
public record PlanOverrides(
    long seed,
    SettingValues settings,
    Optional<Duration> maxDuration,
    Optional<SteadyLoad> steady,
    List<Threshold> thresholds,
    boolean isSmoke) {
  /** Copies the list. */
  public PlanOverrides {
    thresholds = List.copyOf(thresholds);
  }

  /** Creates overrides that keep the plan's pauses, load and thresholds. */
  public PlanOverrides(long seed, double scale, Optional<Duration> maxDuration) {
    this(
        seed,
        SettingValues.USUAL.with(Setting.SCALE, scale),
        maxDuration,
        Optional.empty(),
        List.of(),
        false);
  }

  /**
   * Returns the plan with the load and the thresholds chosen instead of its own. A load that is
   * replaced or cut short has no disruptions. The rules for plans are not applied.
   *
   * @throws IllegalArgumentException if the load does not fit the plan
   */
  Plan of(PlanPart part) {
    Plan plan = part.plan();
    boolean skipsDisruptions =
        !Inspection.disruptions(plan).isEmpty()
            && (steady.isPresent()
                || maxDuration.filter(max -> max.compareTo(plan.duration()) < 0).isPresent());
    if (steady.isEmpty() && thresholds.isEmpty() && !skipsDisruptions) {
      return plan;
    }
    List<Workload> workloads = new ArrayList<>();
    for (Workload each : Inspection.workloads(plan)) {
      LoadProfile profile = steady.map(load -> load.of(each, plan)).orElseGet(each::profile);
      workloads.add(
          new Workload(each.name(), profile, each.scenarios(), each.after(), each.delay()));
    }
    return part.with(
        workloads,
        (thresholds.isEmpty() ? plan.thresholds() : thresholds)
            .stream().filter(each -> !(skipsDisruptions && PlanPart.isRecovery(each))).toList());
  }
}
