package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Lists the values of a plan that leaders and drones compare. */
final class PlanLines {
  private static final int SAMPLED_DUE_TIMES = 16;

  private PlanLines() {}

  static List<PlanLine> of(Plan plan, List<Threshold> thresholds, List<Schedule> schedules) {
    List<PlanLine> lines = new ArrayList<>();
    lines.add(PlanLine.of("plan " + plan.name(), "plan", plan.name()));
    for (Target target : plan.targets()) {
      lines.add(PlanLine.of("target " + target, "target", target.host(), target.port()));
    }
    for (Schedule schedule : schedules) {
      lines.add(load(schedule));
      for (WeightedScenario scenario : schedule.workload().scenarios()) {
        String text = "scenario " + scenario.name() + " with weight " + scenario.weight();
        lines.add(PlanLine.of(text, "scenario", scenario.name(), scenario.weight()));
        scenario.feeders().forEach(feeder -> lines.add(feeder(feeder, schedule.feeders())));
      }
      addDueTimes(lines, schedule);
    }
    for (Threshold threshold : thresholds) {
      lines.add(PlanLine.of("threshold " + threshold, "threshold", EncodedThreshold.of(threshold)));
    }
    for (Inspection.Verification each : Inspection.verifications(plan)) {
      Ledger ledger = each.ledger();
      lines.add(
          PlanLine.of("ledger " + ledger.name(), "ledger", ledger.name(), ledger.usesUuids()));
    }
    for (Inspection.PlannedDisruption each : Inspection.disruptions(plan)) {
      lines.add(PlanLine.of("disruption " + each.name(), "disruption", each.name(), each.start()));
    }
    return lines;
  }

  private static PlanLine load(Schedule schedule) {
    Workload workload = schedule.workload();
    return PlanLine.of(
        "load " + workload.name() + ": " + LoadDescription.of(schedule),
        "load",
        workload.name(),
        workload.after(),
        workload.delay(),
        EncodedProfile.of(schedule.profile()));
  }

  private static PlanLine feeder(Feeder<?> feeder, Feeders rows) {
    return PlanLine.of(
        feeder + " with " + Formats.plural(rows.size(feeder), "row"),
        "feeder",
        feeder.name(),
        feeder.order(),
        feeder.isPerUser(),
        feeder.isSameOnEveryDrone(),
        rows.size(feeder),
        rows.hash(feeder));
  }

  private static void addDueTimes(List<PlanLine> lines, Schedule schedule) {
    OptionalLong planned = schedule.planned();
    List<Long> due = new ArrayList<>();
    if (planned.isPresent() && schedule.users() == 0) {
      long total = planned.getAsLong();
      for (int i = 0; i < SAMPLED_DUE_TIMES && i < total; i++) {
        long number = (long) ((total - 1) * (i / (SAMPLED_DUE_TIMES - 1.0)));
        due.add(schedule.arrivals().dueNanos(number));
      }
    }
    String text = "the schedule of " + schedule.name();
    lines.add(PlanLine.of(text, "schedule", planned.stream().boxed().toList(), due));
  }
}
