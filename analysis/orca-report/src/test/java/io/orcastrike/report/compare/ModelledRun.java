package io.orcastrike.report.compare;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A run simulated iteration by iteration, for tests of load and reach. Scenario "visit" has the
 * steps "list" and "buy" and the check "paid"; scenario "search" has only "list". SettingValues
 * apply to the workloads that are added after them.
 */
final class ModelledRun {
  private final SplittableRandom random;
  private final Tally measured = new Tally();
  private final Tally warm = new Tally();
  private final Map<String, Double> ratesOf = new HashMap<>();
  private final Map<String, Double> secondsOf = new HashMap<>();
  private final Map<String, Map<String, Double>> sharesOf = new HashMap<>();
  private final Map<String, Double> usersOf = new HashMap<>();
  private final Map<String, IterationTotals> workloads = new LinkedHashMap<>();
  private double planned;
  private double elapsed;
  private long checks;
  private double loadEnd;

  double stepSeconds = 0.1;
  double pauseSeconds;
  boolean pausesLast;
  double buying = 1;
  int purchases = 1;
  double checking = 1;
  double searching;
  double scale = 1;
  double pauseScale = 1;
  List<String> only = List.of();
  int warmUp;
  String group = "";
  Map<String, String> parameters = Map.of();

  ModelledRun(long seed) {
    random = new SplittableRandom(seed);
  }

  ModelledRun with(Consumer<ModelledRun> settings) {
    settings.accept(this);
    return this;
  }

  ModelledRun arrivals(String workload, double rate, int seconds) {
    ratesOf.put(workload, rate);
    loadEnd = seconds;
    for (int i = 0; i < rate * seconds; i++) {
      iterate(workload, i / rate, 0.001);
    }
    return lasting(workload, seconds);
  }

  ModelledRun poisson(String workload, double rate, int seconds) {
    ratesOf.put(workload, rate);
    loadEnd = seconds;
    for (double at = 0; at < seconds; at += random.nextExponential() / rate) {
      iterate(workload, at, 0.001);
    }
    return lasting(workload, seconds);
  }

  ModelledRun users(String workload, int users, int seconds) {
    usersOf.put(workload, (double) users);
    loadEnd = seconds;
    for (int user = 0; user < users; user++) {
      for (double at = 0; at < seconds; ) {
        at = iterate(workload, at, 0);
      }
    }
    return lasting(workload, seconds);
  }

  ModelledRun iterations(String workload, int total, int users) {
    usersOf.put(workload, (double) users);
    loadEnd = 600;
    double[] free = new double[users];
    for (int i = 0; i < total; i++) {
      Arrays.sort(free);
      free[0] = iterate(workload, free[0], 0);
    }
    return lasting(workload, 600);
  }

  /** Adds users whose only iteration loops until it is cut off at the end of the load. */
  ModelledRun endless(String workload, int users, int seconds) {
    usersOf.put(workload, (double) users);
    loadEnd = seconds;
    for (int user = 0; user < users; user++) {
      double paused = 0;
      for (double at = 0; at < seconds; at = steps(workload, "visit", at)) {
        paused += pauseSeconds;
      }
      Tally iterations = measured.part(Kind.SCENARIO, "visit").part(Kind.ITERATIONS, "");
      iterations.interrupted++;
      iterations.afterLoad++;
      iterations.pausedSeconds += Math.min(paused, seconds);
      ended(workload, seconds, 0);
    }
    return lasting(workload, seconds);
  }

  private ModelledRun lasting(String workload, int seconds) {
    secondsOf.put(workload, Math.min(seconds, elapsed) - warmUp);
    sharesOf.put(
        workload,
        searching == 0
            ? Map.of("visit", 1.0)
            : Map.of("visit", 1 - searching, "search", searching));
    planned = Math.max(planned, seconds);
    return this;
  }

  private double iterate(String workload, double start, double lag) {
    String scenario = random.nextDouble() < searching ? "search" : "visit";
    double end = steps(workload, scenario, start + lag);
    Tally run = end < warmUp ? warm : measured;
    Tally iterations = run.part(Kind.SCENARIO, scenario).part(Kind.ITERATIONS, "");
    record(iterations, end, end - start - pauseSeconds);
    iterations.succeededInLoad += isInLoad(end) ? 1 : 0;
    iterations.pausedSeconds += pauseSeconds;
    ended(workload, end, 1);
    return end;
  }

  private double steps(String workload, String scenario, double start) {
    double end = step(workload, scenario, "", "list", start) + (pausesLast ? 0 : pauseSeconds);
    if (scenario.equals("visit") && random.nextDouble() < buying) {
      for (int i = 0; i < purchases; i++) {
        end = step(workload, scenario, i == 0 ? group : "", "buy", end);
        checks += random.nextDouble() < checking && end >= warmUp ? 1 : 0;
      }
    }
    return end + (pausesLast ? pauseSeconds : 0);
  }

  private void ended(String workload, double end, int succeeded) {
    IterationTotals one =
        IterationTotalsBuilder.builder(IterationTotals.ZERO)
            .planned(1)
            .started(1)
            .succeeded(succeeded)
            .interrupted(1 - succeeded)
            .build();
    workloads.merge(workload, one, IterationTotals::plus);
    elapsed = Math.max(elapsed, end);
  }

  private double step(String workload, String scenario, String parent, String name, double start) {
    double seconds = stepSeconds * Math.exp(0.3 * random.nextGaussian());
    double end = start + seconds;
    path(start < warmUp ? warm : measured, workload, scenario, parent, name)
        .forEach(step -> record(step, end, seconds));
    if (isInLoad(end)) {
      path(measured, workload, scenario, parent, name).forEach(step -> step.succeededInLoad++);
    }
    return end;
  }

  /** Returns a request, its workload's share of it, and the group around it if there is one. */
  private static List<Tally> path(
      Tally run, String workload, String scenario, String parent, String name) {
    Tally within = run.part(Kind.SCENARIO, scenario);
    Tally share = within.workload(workload).part(Kind.REQUEST, name);
    if (parent.isEmpty()) {
      return List.of(share, within.part(Kind.REQUEST, name));
    }
    Tally around = within.part(Kind.GROUP, parent);
    return List.of(share, around, around.part(Kind.REQUEST, name));
  }

  private boolean isInLoad(double end) {
    return end >= warmUp && end <= loadEnd;
  }

  private void record(Tally tally, double end, double seconds) {
    tally.successes((int) end, (int) end + 1).record(Math.round(1e6 * seconds));
    tally.afterLoad += end > loadEnd ? 1 : 0;
  }

  RunReport report() {
    double seconds = Math.min(planned, elapsed) - warmUp;
    Rates rates =
        RatesDataBuilder.builder()
            .seconds(seconds)
            .workloadSeconds(secondsOf)
            .workloadUsers(usersOf)
            .workloadArrivals(ratesOf)
            .workloadScenarios(sharesOf)
            .build();
    RunInfo info =
        RunInfoData.builder("run", "shop")
            .planned(Duration.ofSeconds((long) planned))
            .settings(
                SettingValues.USUAL
                    .with(Setting.SCALE, scale)
                    .with(Setting.PAUSE_SCALE, pauseScale)
                    .with(Setting.ONLY, only)
                    .given())
            .parameters(parameters)
            .build();
    return RunReportData.builder(info, Verdict.PASSED)
        .elapsed(Duration.ofNanos(Math.round(1e9 * elapsed)))
        .validity(Validity.AS_PLANNED)
        .workloadTotals(workloads)
        .rates(rates)
        .measured(measured.build(seconds, workloads.keySet()))
        .warmUp(warm.build(warmUp, workloads.keySet()))
        .checks(checks == 0 ? List.of() : List.of(new CheckResult("visit", "paid", checks, 0, 0)))
        .build();
  }
}
