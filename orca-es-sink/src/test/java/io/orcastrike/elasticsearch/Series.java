package io.orcastrike.elasticsearch;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The figures of one outcome in one node of a report, as expected in a document. */
public record Series(
    String scenario,
    String kind,
    String parent,
    String step,
    String outcome,
    boolean warmUp,
    long count,
    Distribution times) {

  /** Returns those of a report. */
  public static List<Series> of(RunReport report) {
    return of(report.measured(), report.warmUp());
  }

  static List<Series> of(Stats measured, Stats warmUp) {
    List<Series> all = new ArrayList<>();
    measured.children().forEach(scenario -> add(all, scenario.name(), "", scenario, false));
    warmUp.children().forEach(scenario -> add(all, scenario.name(), "", scenario, true));
    return all.stream().filter(each -> each.count > 0).toList();
  }

  private static void add(
      List<Series> all, String scenario, String parent, Stats within, boolean warmUp) {
    for (Stats node : within.children()) {
      String kind =
          Map.of(
                  Stats.Kind.ITERATIONS,
                  "iteration",
                  Stats.Kind.GROUP,
                  "group",
                  Stats.Kind.PHASE,
                  "phase")
              .getOrDefault(node.kind(), "request");
      String step = node.name();
      all.add(
          new Series(
              scenario,
              kind,
              parent,
              step,
              "succeeded",
              warmUp,
              node.succeeded(),
              node.timesMicros()));
      all.add(
          new Series(
              scenario,
              kind,
              parent,
              step,
              "failed",
              warmUp,
              node.failed(),
              node.failureTimesMicros()));
      all.add(
          new Series(
              scenario,
              kind,
              parent,
              step,
              "interrupted",
              warmUp,
              node.interrupted(),
              Distribution.EMPTY));
      add(all, scenario, step, node, warmUp);
    }
  }

  /** Returns how many documents a sample's figures take, with those of statuses and bytes. */
  static int documents(RunReport sample) {
    return of(sample).size()
        + sample.measured().children().stream()
            .flatMap(scenario -> scenario.requests().stream())
            .mapToInt(request -> request.statuses().size() + 1)
            .sum();
  }

  /** Tells whether it is about whole iterations. */
  public boolean isIteration() {
    return kind.equals("iteration");
  }

  String key() {
    return String.join("|", scenario, kind, parent, step, outcome, "" + warmUp);
  }
}
