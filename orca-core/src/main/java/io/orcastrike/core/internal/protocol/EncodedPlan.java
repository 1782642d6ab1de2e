package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.api.Target;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.load.EncodedProfile;
import io.orcastrike.core.internal.load.EncodedThreshold;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
      String name, EncodedProfile profile, List<Mixed> scenarios, String after, Duration delay) {
    static Load of(Workload it, List<Feeder<?>> feeders) {
      List<Mixed> mix = it.scenarios().stream().map(each -> Mixed.of(each, feeders)).toList();
      return new Load(
          it.name(), EncodedProfile.of(it.profile()), mix, it.after().orElse(""), it.delay());
    }

    Workload decode(List<Feeder<?>> feeders) {
      List<WeightedScenario> mix = scenarios.stream().map(each -> each.decode(feeders)).toList();
      return new Workload(
          name, profile.decode(), mix, Optional.of(after).filter(it -> !it.isEmpty()), delay);
    }
  }

  /** A scenario, with the index of each of its feeders. */
  record Mixed(String name, int weight, List<Integer> feeders) {
    static Mixed of(WeightedScenario it, List<Feeder<?>> all) {
      return new Mixed(it.name(), it.weight(), it.feeders().stream().map(all::indexOf).toList());
    }

    WeightedScenario decode(List<Feeder<?>> all) {
      List<Feeder<?>> fed = feeders.stream().<Feeder<?>>map(all::get).toList();
      return new WeightedScenario(name, weight, _ -> noCode(), fed);
    }
  }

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
        workloads.stream().map(workload -> Load.of(workload, feeders)).toList(),
        feeders.stream().map(feeder -> Rows.of(feeder, rowCount.applyAsInt(feeder))).toList(),
        plan.thresholds().stream().map(EncodedThreshold::of).toList(),
        Inspection.verifications(plan).stream().map(Inspection.Verification::ledger).toList(),
        Inspection.finalChecks(plan).stream().map(Inspection.NamedCheck::name).toList(),
        Inspection.disruptions(plan).stream()
            .map(each -> new Disruption(each.name(), each.start()))
            .toList());
  }

  /**
   * Returns a plan with the same schedule and thresholds, whose code throws if it is called. The
   * rules for plans are not applied, so a stricter one makes no journal unreadable.
   *
   * @throws RuntimeException if the values do not describe a plan
   */
  public Plan decode() {
    List<Feeder<?>> blank = feeders.stream().<Feeder<?>>map(Rows::decode).toList();
    return Inspection.plan(
        new Inspection.Parts(
            name,
            targets.stream().map(Target::of).toList(),
            workloads.stream().map(load -> load.decode(blank)).toList(),
            thresholds.stream().map(EncodedThreshold::decode).toList(),
            ledgers.stream()
                .map(it -> new Inspection.Verification(it, Duration.ZERO, (_, _) -> noCode()))
                .toList(),
            finalChecks.stream().map(it -> new Inspection.NamedCheck(it, _ -> noCode())).toList(),
            disruptions.stream()
                .map(it -> new Inspection.PlannedDisruption(it.name, it.start, EncodedPlan::noCode))
                .toList()));
  }

  private static void noCode() {
    throw new IllegalStateException("a plan from a journal has no code");
  }
}
