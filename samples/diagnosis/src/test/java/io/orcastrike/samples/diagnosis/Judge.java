package io.orcastrike.samples.diagnosis;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.api.Parameters;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.samples.diagnosis.app.BoxOffice;
import io.orcastrike.samples.diagnosis.faults.Fault;
import io.orcastrike.samples.diagnosis.faults.Faults;
import io.orcastrike.samples.diagnosis.faults.Postgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs draws, each against a new process and database, and judges their first findings. */
final class Judge {
  private Judge() {}

  /** Takes arguments such as {@code seed=1000}; the README lists them. */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> values = new HashMap<>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      values.put(parts[0], parts[parts.length - 1]);
    }
    Parameters given = Parameters.of(values);
    long seed = Long.parseLong(given.text("seed"));
    List<String> kinds = List.of(given.text("kinds", "").split(","));
    boolean anyKind = kinds.getFirst().isEmpty();
    List<Draw> draws = new ArrayList<>();
    for (int i = 0; i < given.integer("faulty", anyKind ? 40 : kinds.size()); i++, seed++) {
      String kind = kinds.get(i % kinds.size());
      draws.add(anyKind ? Draw.faulty(seed) : Draw.of(seed, Faults.named(kind, Fault.values())));
    }
    for (int i = 0; i < given.integer("healthy", anyKind ? 10 : 0); i++, seed++) {
      draws.add(Draw.of(seed, Fault.NONE));
    }
    Duration duration = given.duration("duration", Duration.ofSeconds(30));
    int parallel = given.integer("parallel", 1);
    if (!given.asked().containsAll(values.keySet())) {
      throw new IllegalArgumentException("unknown argument; use " + given.asked());
    }
    judge(draws, duration, parallel);
  }

  /** Prints a line as each draw ends, and then the totals. */
  static List<Outcome> judge(List<Draw> draws, Duration duration, int parallel) throws Exception {
    List<Outcome> outcomes = new ArrayList<>();
    try (Postgres postgres = Postgres.start();
        ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
      List<Callable<Outcome>> tasks = new ArrayList<>();
      draws.forEach(draw -> tasks.add(() -> judge(draw, run(draw, duration, postgres))));
      for (Future<Outcome> outcome : threads.invokeAll(tasks)) {
        outcomes.add(outcome.get());
      }
    }
    var totals = outcomes.stream().collect(groupingBy(each -> each, TreeMap::new, counting()));
    System.out.println(draws.size() + " draws: " + totals);
    return outcomes;
  }

  private static RunReport run(Draw draw, Duration duration, Postgres postgres) throws Exception {
    try (BoxOfficeProcess target = BoxOfficeProcess.start(draw, postgres.createDatabase())) {
      return LoadTestRunner.run(
          Orca.test(BoxOfficeTest::new)
              .seed(draw.seed())
              .parameter("server", target.url())
              .parameter("duration", duration.toString())
              .parameter("onset", Math.round(duration.toMillis() * draw.onset()) + "ms")
              .parameters(draw.timeout() ? Map.of("timeout", "2s") : Map.of())
              .maxLag(Duration.ofSeconds(5))
              .jvmWarmUp(JvmWarmUp.NONE)
              .probe(PrometheusProbe.of(target.url() + "/actuator/prometheus"))
              .probe(
                  JvmProbe.of(target.process().pid()).packages(BoxOffice.class.getPackageName())));
    }
  }

  private static Outcome judge(Draw draw, RunReport report) {
    Optional<String> finding = report.findings().stream().map(Finding::text).findFirst();
    Optional<ThresholdResult> p95 =
        report.thresholds().stream()
            .filter(threshold -> threshold.origin() == ThresholdResult.Origin.PLAN)
            .findFirst();
    Outcome outcome;
    if (draw.fault() != Fault.NONE) {
      boolean slow = p95.filter(it -> it.state() == ThresholdResult.State.FAILED).isPresent();
      outcome = slow ? Outcome.of(draw, finding.orElse("")) : Outcome.NOT_SLOW;
    } else if (report.verdict() != Verdict.PASSED) {
      outcome = Outcome.NOT_PASSED;
    } else {
      outcome = finding.isEmpty() ? Outcome.QUIET : Outcome.FALSE_ALARM;
    }
    System.out.println(
        String.join(
            " | ",
            "seed " + draw.seed(),
            draw.toString(),
            report.verdict()
                + p95.map(it -> ", p95 " + it.observedText()).orElse(" " + report.reasons()),
            outcome.name(),
            finding.orElse("no finding; warnings: " + report.warnings())));
    return outcome;
  }
}
