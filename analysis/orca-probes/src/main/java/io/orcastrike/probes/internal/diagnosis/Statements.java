package io.orcastrike.probes.internal.diagnosis;

import static java.util.Comparator.comparingDouble;

import io.orcastrike.api.Cost;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.StatementResultData;
import io.orcastrike.spi.Analysis;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Lists the heaviest statements of all databases. They cover the same time as their cost. */
final class Statements {
  private static final int MAX_STATEMENTS = 200;
  private static final Pattern NAME = Pattern.compile("\"([^\"]*)\"|[\\p{L}\\d_$]+");

  private Statements() {}

  /** Returns the statements of a run that has ended, those that took the most time first. */
  static List<StatementResult> of(List<DatabaseHistory> databases, Analysis.Run run) {
    String cost = Cost.DATABASE_STATEMENTS.id();
    Map<String, Usage> used = new TreeMap<>();
    Map<String, Long> tables = new HashMap<>();
    for (DatabaseHistory database : databases) {
      database
          .statements(run.countedUntil().getOrDefault(cost, 0.0))
          .forEach((text, usage) -> used.merge(text, usage, Usage::plus));
      database.tables().forEach((name, rows) -> tables.merge(name, rows, Long::sum));
    }
    Usage all = used.values().stream().reduce(Usage.NONE, Usage::plus);
    OptionalDouble iterations =
        run.costs().stream()
            .filter(each -> each.name().equals(cost) && CostResultData.coversRun(each))
            .mapToDouble(each -> each.perIteration().orElseThrow())
            .filter(calls -> calls > 0)
            .map(calls -> all.calls() / calls)
            .findAny();
    List<Map.Entry<String, Usage>> listed = new ArrayList<>(used.entrySet());
    listed.removeIf(each -> each.getKey().equals(StatementResult.OTHER));
    listed.sort(comparingDouble(each -> -largestShare(each.getValue(), all)));
    listed.subList(Math.min(MAX_STATEMENTS, listed.size()), listed.size()).clear();
    listed.sort(comparingDouble(each -> -each.getValue().millis()));
    Usage rest = listed.stream().map(Map.Entry::getValue).reduce(all, Usage::minus);
    if (rest.calls() > 0) {
      listed.add(Map.entry(StatementResult.OTHER, rest));
    }
    return listed.stream()
        .map(each -> result(each.getKey(), each.getValue(), iterations, tables))
        .toList();
  }

  private static double largestShare(Usage part, Usage all) {
    double ofCounts =
        Math.max(part.calls() / (all.calls() + 1.0), part.blocks() / (all.blocks() + 1.0));
    return Math.max(ofCounts, part.millis() / (all.millis() + 1));
  }

  private static StatementResult result(
      String text, Usage usage, OptionalDouble iterations, Map<String, Long> tables) {
    Map<String, Long> named = new HashMap<>();
    NAME.matcher(text)
        .results()
        .map(name -> name.group(1) == null ? name.group().toLowerCase(Locale.ROOT) : name.group(1))
        .forEach(name -> named.computeIfAbsent(name, tables::get));
    if (named.isEmpty()) {
      named.put("*", tables.values().stream().mapToLong(Long::longValue).sum());
    }
    return new StatementResultData(
        text, usage.calls(), usage.rows(), usage.blocks(), usage.millis(), iterations, named);
  }
}
