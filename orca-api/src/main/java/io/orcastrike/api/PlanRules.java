package io.orcastrike.api;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Validates a plan and its load profiles. Thresholds have their own rules. */
final class PlanRules {
  private static final double MAX_PER_SECOND = 10_000_000;
  private static final double MAX_USERS = 100_000_000;
  private static final Duration MAX_DURATION = Duration.ofDays(30);

  /** Limits the sum of the weights, which is the size of one block of the mix. */
  private static final int MAX_WEIGHT = 10_000;

  /** The id of a write has one letter for its ledger. */
  private static final int MAX_LEDGERS = 26;

  /** How long the load goes on after an excused period, to show that the service is back. */
  private static final Duration AFTER_DISRUPTION = Duration.ofSeconds(10);

  private PlanRules() {}

  /** Returns the plan, unless it has mistakes or some were found earlier. */
  static Plan checked(Plan plan, List<String> earlier) {
    List<String> mistakes = new ArrayList<>(earlier);
    check(plan, new Mistakes(mistakes, ""));
    if (!mistakes.isEmpty()) {
      throw new InvalidPlanException(plan.name(), mistakes);
    }
    return plan;
  }

  static void check(Plan plan, Mistakes mistakes) {
    mistakes.checkName("plan", plan.name());
    Set<Target> targets = new HashSet<>();
    for (Target target : plan.targets()) {
      mistakes.rule(targets.add(target), "duplicate target: %s".formatted(target));
    }
    mistakes.rule(!plan.workloads().isEmpty(), "the plan has no workloads; add one with load(...)");
    Set<String> names = new HashSet<>();
    Map<Feeder<?>, Workload> owners = new HashMap<>();
    int number = 0;
    for (Workload workload : plan.workloads()) {
      String name = workload.name();
      mistakes.at("workload " + ++number).checkName("workload", name);
      mistakes.rule(names.add(name), "duplicate workload name \"%s\"".formatted(name));
      Mistakes ofLoad = mistakes.at("workload", name);
      PlanRules.check(workload.profile(), ofLoad);
      checkStart(workload, plan, ofLoad);
      checkMix(workload, ofLoad);
      for (WeightedScenario scenario : workload.scenarios()) {
        checkFeeders(scenario, workload, owners, ofLoad.at("scenario", scenario.name()));
      }
    }
    checkVerification(plan, mistakes);
    checkDisruptions(plan, mistakes);
    for (Threshold threshold : plan.thresholds()) {
      new ThresholdRules(threshold, plan, mistakes.at("threshold " + threshold)).check();
    }
  }

  private static void checkStart(Workload workload, Plan plan, Mistakes mistakes) {
    checkTime("startAfter", workload.delay(), mistakes);
    if (workload.after().isEmpty()) {
      return;
    }
    String after = workload.after().get();
    List<String> known = plan.workloads().stream().map(Workload::name).toList();
    mistakes.rule(
        known.contains(after),
        "cannot start after unknown workload \"%s\"; expected one of %s".formatted(after, known));
    List<Workload> chain = plan.chain(workload);
    mistakes.rule(
        chain.getLast().after().filter(last -> last.equals(workload.name())).isEmpty(),
        "the workload waits for itself (%s after %s); remove one startAfter(...)"
            .formatted(
                String.join(" after ", chain.stream().map(Workload::name).toList()),
                workload.name()));
  }

  private static void checkVerification(Plan plan, Mistakes mistakes) {
    mistakes.checkRange(
        "number of ledgers", plan.parts().verifications().size(), 0, MAX_LEDGERS, "");
    Set<String> ledgers = new HashSet<>();
    for (Inspection.Verification verification : plan.parts().verifications()) {
      String name = verification.ledger().name();
      mistakes.checkName("ledger", name);
      mistakes.rule(ledgers.add(name), "duplicate ledger name \"%s\"".formatted(name));
      checkTime("deadline", verification.deadline(), mistakes.at("ledger", name));
      checkTime("settling time", verification.ledger().settlingTime(), mistakes.at("ledger", name));
    }
    Set<String> checks = new HashSet<>();
    for (Inspection.NamedCheck check : plan.parts().finalChecks()) {
      mistakes.checkName("final check", check.name());
      mistakes.rule(
          checks.add(check.name()), "duplicate final check name \"%s\"".formatted(check.name()));
    }
  }

  private static void checkDisruptions(Plan plan, Mistakes mistakes) {
    Set<String> names = new HashSet<>();
    Duration excusedUntil = Duration.ZERO;
    for (Inspection.PlannedDisruption disruption : plan.parts().disruptions()) {
      String name = disruption.name();
      Duration start = disruption.start();
      mistakes.checkName("disruption", name);
      mistakes.rule(names.add(name), "duplicate disruption name \"%s\"".formatted(name));
      Mistakes here = mistakes.at("disruption", name);
      here.checkSeconds("start", start, 0);
      here.rule(
          start.isNegative() || start.compareTo(excusedUntil) >= 0,
          "it starts at %s, but the previous disruption may take until %s; start it later"
              .formatted(Formats.duration(start), Formats.duration(excusedUntil)));
      List<Threshold> limits = plan.recoveries(disruption);
      here.rule(
          !limits.isEmpty(),
          "it has no limit; add threshold(recovery(\"%s\").below(...))".formatted(name));
      here.rule(limits.size() < 2, "it has several thresholds on its recovery; keep one");
      if (limits.size() == 1) {
        excusedUntil = start.plus(Inspection.limit(limits.getFirst()));
        checkLoadAround(start, excusedUntil, plan, here);
      }
    }
  }

  private static void checkLoadAround(Duration start, Duration end, Plan plan, Mistakes mistakes) {
    Duration warmUp =
        plan.workloads().stream()
            .filter(each -> !each.startsLater())
            .map(each -> each.profile().bounds().warmUp())
            .reduce(Duration.ZERO, BinaryOperator.maxBy(Duration::compareTo));
    mistakes.rule(
        start.isNegative() || start.compareTo(warmUp) >= 0,
        "it starts at %s, within the warm-up of %s; start it later"
            .formatted(Formats.duration(start), Formats.duration(warmUp)));
    Duration needed = end.plus(AFTER_DISRUPTION);
    mistakes.rule(
        plan.duration().compareTo(needed) >= 0,
        "the load must last until %s, which is 10 s after the limit on the recovery, but ends at %s"
            .formatted(Formats.duration(needed), Formats.duration(plan.duration())));
  }

  private static void checkMix(Workload workload, Mistakes mistakes) {
    mistakes.rule(
        !workload.scenarios().isEmpty(),
        "the workload has no scenarios; add one with scenario(...)");
    Set<String> names = new HashSet<>();
    long sum = 0;
    for (WeightedScenario scenario : workload.scenarios()) {
      String name = scenario.name();
      mistakes.checkName("scenario", name);
      mistakes.rule(names.add(name), "duplicate scenario name \"%s\"".formatted(name));
      int weight = scenario.weight();
      mistakes.at("scenario", name).rule(weight >= 0, "weight must be >= 0, was " + weight);
      sum += Math.max(0, weight);
    }
    mistakes.rule(
        workload.scenarios().isEmpty()
            || workload.scenarios().stream().anyMatch(each -> each.weight() != 0),
        "weight is 0 in every scenario");
    mistakes.rule(
        sum <= MAX_WEIGHT, "total weight must be at most %s, was %s".formatted(MAX_WEIGHT, sum));
  }

  private static void checkFeeders(
      WeightedScenario scenario,
      Workload load,
      Map<Feeder<?>, Workload> owners,
      Mistakes mistakes) {
    Set<Feeder<?>> declared = new HashSet<>();
    for (Feeder<?> feeder : scenario.feeders()) {
      mistakes.rule(declared.add(feeder), "%s is declared twice".formatted(feeder));
      mistakes.rule(
          !(feeder.source() instanceof Inspection.Source.Rows<?> made && made.rows().isEmpty()),
          "%s has no rows".formatted(feeder));
      String once =
          switch (feeder.order()) {
            case ONCE -> "once()";
            case UNTIL_USED_UP -> "untilUsedUp()";
            case CIRCULAR, RANDOM -> "";
          };
      mistakes.rule(
          once.isEmpty() || !feeder.isSameOnEveryDrone(),
          "%s cannot combine %s with sameOnEveryDrone(): every drone would use the same rows"
              .formatted(feeder, once));
      mistakes.rule(
          !feeder.isPerUser() || feeder.order() != Feeder.Order.UNTIL_USED_UP,
          "%s cannot combine perUser() with untilUsedUp(); use once() for distinct rows"
              .formatted(feeder));
      mistakes.rule(
          !feeder.isPerUser() || !feeder.isSameOnEveryDrone(),
          "%s cannot combine perUser() with sameOnEveryDrone(): users are numbered across drones"
              .formatted(feeder));
      mistakes.rule(
          owners.keySet().stream().noneMatch(other -> haveConflictingNames(feeder, other)),
          "two feeders from setUp are named \"%s\"".formatted(feeder.name()));
      Workload owner = owners.computeIfAbsent(feeder, _ -> load);
      boolean isNeedUnknown =
          !once.isEmpty()
              && !feeder.isPerUser()
              && (owner.profile() instanceof Users || load.profile() instanceof Users);
      mistakes.rule(
          !isNeedUnknown || owner.name().equals(load.name()),
          ("%s with %s cannot be shared with workload \"%s\", since looping users need an unknown"
                  + " number of rows; put the scenarios in one workload, or split the data into two"
                  + " feeders that have no row in common")
              .formatted(feeder, once, owner.name()));
    }
  }

  /** Drones find the rows from {@code setUp} by their feeder's name. */
  private static boolean haveConflictingNames(Feeder<?> one, Feeder<?> other) {
    return one.source() instanceof Inspection.Source.FromSetUp first
        && other.source() instanceof Inspection.Source.FromSetUp second
        && one.name().equals(other.name())
        && !first.equals(second);
  }

  static void check(LoadProfile profile, Mistakes mistakes) {
    switch (profile) {
      case ArrivalRate arrivals -> checkArrivals(arrivals, mistakes);
      case Users users -> checkUsers(users, mistakes);
      case Iterations iterations -> checkIterations(iterations, mistakes);
    }
    Bounds bounds = profile.bounds();
    bounds.maxDuration().ifPresent(time -> checkMaxDuration(time, mistakes));
    bounds.grace().ifPresent(time -> checkTime("grace", time, mistakes));
    checkTime("warmUp", bounds.warmUp(), mistakes);
    Duration duration = profile.duration();
    mistakes.rule(
        !duration.isPositive() || bounds.warmUp().compareTo(duration) < 0,
        "warmUp must be shorter than the workload (%s), was %s"
            .formatted(Formats.duration(duration), Formats.duration(bounds.warmUp())));
  }

  private static void checkArrivals(ArrivalRate arrivals, Mistakes mistakes) {
    Curve curve = new Curve(arrivals.start().perSecond(), arrivals.stages());
    curve.check("rate", MAX_PER_SECOND, " per second", mistakes);
    mistakes.rule(
        arrivals.maxInFlight() >= (arrivals.whenFull() == ArrivalRate.WhenFull.QUEUE ? 1 : 0),
        "maxInFlight must be >= 1, was " + arrivals.maxInFlight());
  }

  private static void checkUsers(Users users, Mistakes mistakes) {
    new Curve(users.start(), users.stages()).check("number of users", MAX_USERS, "", mistakes);
    checkTime("pacing", users.pacing(), mistakes);
    if (users.pause().isPresent()) {
      Users.Pause pause = users.pause().get();
      checkTime("the longest pause", pause.max(), mistakes);
      mistakes.rule(
          !pause.min().isNegative() && pause.min().compareTo(pause.max()) <= 0,
          "pause bounds must be 0 <= min <= max, were %s and %s"
              .formatted(Formats.duration(pause.min()), Formats.duration(pause.max())));
      mistakes.rule(users.pacing().isZero(), "use either pacing or pauseBetween, not both");
    }
  }

  private static void checkIterations(Iterations iterations, Mistakes mistakes) {
    mistakes.rule(
        iterations.total() >= 1, "number of iterations must be >= 1, was " + iterations.total());
    mistakes.checkRange("number of users", iterations.users(), 1, MAX_USERS, "");
    checkTime("rampUp", iterations.rampUp(), mistakes);
    checkTime("pacing", iterations.pacing(), mistakes);
    mistakes.rule(
        iterations.users() < 1
            || iterations.bounds().maxDuration().isPresent()
            || iterations.duration().compareTo(MAX_DURATION) <= 0,
        "ramp-up and pacing would take more than 30 days; add users, or set maxDuration");
  }

  private static void checkTime(String name, Duration time, Mistakes mistakes) {
    mistakes.rule(
        !time.isNegative() && time.compareTo(MAX_DURATION) <= 0,
        name + " must be between 0 s and 30 days, was " + Formats.duration(time));
  }

  private static void checkMaxDuration(Duration maximum, Mistakes mistakes) {
    mistakes.rule(
        maximum.isPositive() && maximum.compareTo(MAX_DURATION) <= 0,
        "maxDuration must be positive and at most 30 days, was " + Formats.duration(maximum));
  }

  /** The starting value and stages of a load profile. */
  private record Curve(double start, List<Stage> stages) {

    void check(String what, double max, String unit, Mistakes mistakes) {
      mistakes.at("start").checkRange(what, start, 0, max, unit);
      double before = start;
      for (int i = 0; i < stages.size(); i++) {
        Stage stage = stages.get(i);
        Mistakes ofStage = mistakes.at("stage " + (i + 1));
        if (Double.compare(stage.target(), before) != 0) { // report a bad target once
          ofStage.checkRange(what, stage.target(), 0, max, unit);
        }
        before = stage.target();
        String duration = Formats.duration(stage.duration());
        ofStage.rule(!stage.duration().isNegative(), "duration must be >= 0 s, was " + duration);
      }
      mistakes.rule(
          start != 0 || stages.stream().anyMatch(stage -> stage.target() != 0),
          what + " is 0 in every stage");
      checkTotal(Stage.total(stages), mistakes);
    }

    private static void checkTotal(Duration total, Mistakes mistakes) {
      mistakes.rule(!total.isZero(), "the workload has no duration; add rampTo(...) or hold(...)");
      mistakes.rule(
          total.compareTo(MAX_DURATION) <= 0,
          "workload duration must be at most 30 days, was " + Formats.duration(total));
    }
  }
}
