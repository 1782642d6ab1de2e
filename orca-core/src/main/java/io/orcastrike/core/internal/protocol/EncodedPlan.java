package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.api.Target;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A {@link Plan} as the journal holds it: all that a report needs, without code or rows.
 *
 * <p>Immutable.
 */
public record EncodedPlan(
    String name,
    List<String> targets,
    List<Load> workloads,
    List<Rows> feeders,
    List<EncodedThreshold> thresholds,
    List<Ledger> ledgers,
    List<String> finalChecks,
    List<Disruption> disruptions) {

  /** A disruption, whose limit is among the thresholds. */
  record Disruption(String name, Duration start) {}

  /** A workload. {@code after} is empty if it follows no other. */
  record Load(
      String name, EncodedProfile profile, List<Mixed> scenarios, String after, Duration delay) {}

  /** A scenario, with the index of each of its feeders. */
  record Mixed(String name, int weight, List<Integer> feeders) {}

  /** A feeder. Its {@code count} is 0 if the rows are from {@code setUp}. */
  record Rows(
      String name, int count, Feeder.Order order, boolean isPerUser, boolean isSameOnEveryDrone) {
    /** Shared, since feeders from {@code setUp} may have one name only if they have one source. */
    private static final Supplier<List<Row>> NOT_MADE = List::of;

    static Rows of(Feeder<?> feeder, int count) {
      return new Rows(
          feeder.name(),
          Inspection.source(feeder) instanceof Inspection.Source.FromSetUp ? 0 : Math.max(1, count),
          feeder.order(),
          feeder.isPerUser(),
          feeder.isSameOnEveryDrone());
    }

    Feeder<?> decode() {
      Feeder<?> feeder =
          count == 0
              ? Feeder.fromSetUp(name, NOT_MADE)
              : Feeder.of(name, Collections.nCopies(count, ""));
      feeder = isPerUser ? feeder.perUser() : feeder;
      feeder = isSameOnEveryDrone ? feeder.sameOnEveryDrone() : feeder;
      return switch (order) {
        case CIRCULAR -> feeder;
        case ONCE -> feeder.once();
        case UNTIL_USED_UP -> feeder.untilUsedUp();
        case RANDOM -> feeder.random();
      };
    }
  }

  /**
   * Encodes a plan. Targets that contain a secret are omitted, and a plan's names contain none.
   *
   * @param rowCount returns how many rows a feeder has, or 0 if the run does not read it
   */
  public static EncodedPlan of(
      Plan plan, ToIntFunction<Feeder<?>> rowCount, Predicate<String> hasSecret) {
    List<Workload> workloads = Inspection.workloads(plan);
    List<Feeder<?>> feeders =
        workloads.stream()
            .flatMap(workload -> workload.scenarios().stream())
            .flatMap(scenario -> scenario.feeders().stream())
            .distinct()
            .toList();
    return new EncodedPlan(
        plan.name(),
        plan.targets().stream().map(Target::toString).filter(hasSecret.negate()).toList(),
        workloads.stream().map(workload -> load(workload, feeders)).toList(),
        feeders.stream().map(feeder -> Rows.of(feeder, rowCount.applyAsInt(feeder))).toList(),
        plan.thresholds().stream().map(EncodedThreshold::of).toList(),
        Inspection.verifications(plan).stream().map(Inspection.Verification::ledger).toList(),
        Inspection.finalChecks(plan).stream().map(Inspection.NamedCheck::name).toList(),
        Inspection.disruptions(plan).stream()
            .map(each -> new Disruption(each.name(), each.start()))
            .toList());
  }

  private static Load load(Workload workload, List<Feeder<?>> feeders) {
    return new Load(
        workload.name(),
        EncodedProfile.of(workload.profile()),
        workload.scenarios().stream().map(scenario -> mixed(scenario, feeders)).toList(),
        workload.after().orElse(""),
        workload.delay());
  }

  private static Mixed mixed(WeightedScenario scenario, List<Feeder<?>> feeders) {
    List<Integer> indexes = scenario.feeders().stream().map(feeders::indexOf).toList();
    return new Mixed(scenario.name(), scenario.weight(), indexes);
  }

  /**
   * Returns a plan with the same schedule and thresholds, whose code throws if it is called.
   *
   * @throws RuntimeException if the values do not describe a plan
   */
  public Plan decode() {
    List<Feeder<?>> blank = feeders.stream().<Feeder<?>>map(Rows::decode).toList();
    Plan.Builder plan = Plan.named(name);
    targets.forEach(plan::target);
    for (Load load : workloads) {
      plan.load(load.name, load.profile.decode()).startAfter(load.delay);
      if (!load.after.isEmpty()) {
        plan.startAfter(load.after);
      }
      for (Mixed scenario : load.scenarios) {
        plan.scenario(scenario.name, scenario.weight, _ -> noCode());
        scenario.feeders.forEach(index -> plan.feed(blank.get(index)));
      }
    }
    thresholds.forEach(threshold -> plan.threshold(threshold.decode()));
    ledgers.forEach(ledger -> plan.verify(ledger, Duration.ZERO, (_, _) -> noCode()));
    finalChecks.forEach(check -> plan.finalCheck(check, _ -> noCode()));
    disruptions.forEach(each -> plan.disrupt(each.name, each.start, EncodedPlan::noCode));
    return plan.build();
  }

  private static void noCode() {
    throw new IllegalStateException("a plan from a journal has no code");
  }
}
