package io.orcastrike.core;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Users;
import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.core.DebugRun.NoSuchIterationException;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.loader.BundleLock;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.WorkloadResult;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.spi.TestBundle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An iteration of a finished run, and what the run's result says about it.
 *
 * <p>Immutable.
 */
record EarlierIteration(RunReport run, String workload, long number) {

  /** The number follows the last colon, since the name of a workload may contain colons. */
  private static final Pattern ID = Pattern.compile("(.+):([0-9]{1,18})", Pattern.DOTALL);

  /** Reads a name such as {@code buyers:48213}. */
  static EarlierIteration of(RunReport run, String id) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      throw new NoSuchIterationException(
          "iteration must be WORKLOAD:NUMBER, such as buyers:48213, was \"%s\"".formatted(id));
    }
    Optional<String> refusal = SettingValues.of(run.info()).refusal();
    if (refusal.isPresent()) {
      throw new NoSuchIterationException(refusal.get());
    }
    return new EarlierIteration(run, parts.group(1), Long.parseLong(parts.group(2)));
  }

  /**
   * Returns settings with the run's seed, scales, selection and parameters. A maximum duration and
   * a steady load change only which numbers run and when, so they need not be known.
   *
   * @throws ParameterException if a parameter that the result masks is not given again
   */
  RunSettings settings(RunSettings asked) {
    Map<String, String> parameters = new HashMap<>(run.info().parameters());
    for (Map.Entry<String, String> recorded : new TreeMap<>(parameters).entrySet()) {
      String name = recorded.getKey();
      boolean isMasked = recorded.getValue().contains(Tokens.MASK);
      if (isMasked && ParameterNames.find(name, asked.parameters().keySet()).isEmpty()) {
        throw new ParameterException(
            "parameter \"%s\" must be given again, because the result masks it".formatted(name));
      }
    }
    ParameterNames.override(parameters, asked.parameters());
    return RunSettingsBuilder.builder(asked)
        .parameters(parameters)
        .overrides(
            new PlanOverrides(
                run.info().seed(),
                SettingValues.of(run.info()),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false))
        .build();
  }

  /** Checks that the result is of this plan, and that the iteration may have run. */
  void requireIn(RunPlan plan) {
    if (!plan.plan().name().equals(run.info().plan())) {
      throw new NoSuchIterationException(
          "the result is of plan \"%s\", but the test's plan is \"%s\""
              .formatted(run.info().plan(), plan.plan().name()));
    }
    Schedule schedule = schedule(plan);
    if (recorded().isEmpty() && !mayHaveRun(schedule)) {
      throw new NoSuchIterationException(
          String.format(
              Locale.ROOT,
              "iteration %d of workload \"%s\" never ran (iterations started: %,d, numbered from"
                  + " 0)",
              number,
              workload,
              totals().started()));
    }
  }

  Schedule schedule(RunPlan plan) {
    List<String> names = plan.schedules().stream().map(Schedule::name).toList();
    if (!names.contains(workload)) {
      throw new NoSuchIterationException(
          "unknown workload \"%s\"; the plan has \"%s\""
              .formatted(workload, String.join("\", \"", names)));
    }
    return plan.schedules().get(names.indexOf(workload));
  }

  /** A result has counts and not every number, so this excludes only what the counts exclude. */
  private boolean mayHaveRun(Schedule schedule) {
    IterationTotals totals = totals();
    if (totals.started() + totals.undelivered() == 0) {
      return false;
    }
    // One drone or user may have been ahead of all others.
    int ahead = Math.max(schedule.users(), run.info().drones().size());
    boolean wasReached = number / ahead < totals.planned() - totals.notReached();
    return schedule.profile() instanceof Users // starts on a lost drone may not have been counted
        ? !schedule.hasRunOut(number) && (wasReached || !run.losses().isEmpty())
        : number < totals.planned() && wasReached;
  }

  private IterationTotals totals() {
    return Optional.ofNullable(run.workloads().get(workload))
        .map(WorkloadResult::iterationTotals)
        .orElse(IterationTotals.ZERO);
  }

  /** Returns the iteration if the result lists it. */
  private Optional<ErrorGroup.Example> recorded() {
    return Stream.concat(
            run.errors().stream().flatMap(group -> group.examples().stream()),
            Stream.concat(run.slowest().stream(), run.slowestTraced().stream())
                .map(
                    slow ->
                        new ErrorGroup.Example(
                            slow.workload(), slow.number(), slow.user(), slow.trace())))
        .filter(each -> each.workload().equals(workload) && each.number() == number)
        .findFirst();
  }

  /** Returns the number of the user that ran the iteration. */
  long user(Schedule schedule) {
    return recorded()
        .map(ErrorGroup.Example::user)
        .orElseGet(() -> schedule.hasArrivals() ? number : number % Math.max(1, schedule.users()));
  }

  /**
   * Describes why the inputs may differ from those in the run.
   *
   * @param given the parameters that replace the run's
   */
  List<String> warnings(RunPlan plan, TestBundle found, Map<String, String> given) {
    List<String> warnings = new ArrayList<>();
    if (found.lock().isEmpty() || run.info().lock().isEmpty()) {
      warnings.add("cannot tell whether a test on the class path has changed since the run");
    } else if (!found.lock().equals(run.info().lock())) {
      warnings.add(
          "the test or its data has changed since the run, so the inputs may differ: "
              + BundleLock.differences(found, run.info().lock()));
    }
    Map<String, String> recorded = run.info().parameters();
    SecretNames.masked(given)
        .forEach(
            (name, value) -> {
              if (ParameterNames.find(name, recorded.keySet()).stream()
                  .map(recorded::get)
                  .noneMatch(value::equals)) {
                warnings.add("parameter \"%s\" differs from the run's".formatted(name));
              }
            });
    Schedule schedule = schedule(plan);
    // The users of one drone take the next number when they are free.
    if (recorded().isEmpty() && schedule.users() > run.info().drones().size()) {
      warnings.add(
          "the result does not say which user ran this iteration; using user " + user(schedule));
    }
    schedule.scenario(schedule.scenarioOf(number)).feeders().stream()
        .filter(Feeder::isSameOnEveryDrone)
        .forEach(
            feeder ->
                warnings.add(
                    "the row of %s is not reproduced, because it is sameOnEveryDrone"
                        .formatted(feeder)));
    return warnings;
  }
}
