package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.State;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/**
 * The statements and sessions of one database over time. When they take too much memory, periods
 * are merged with their neighbours, and only every second sample is kept.
 *
 * <p>Used by one thread at a time.
 */
final class DatabaseHistory {
  private static final int MAX_TEXTS = 5_000;

  /** In entries, which take about 80 bytes each; for periods, and again for samples. */
  private static final int MAX_SIZE = 200_000;

  private record Period(double from, double to, Map<String, Usage> statements) {}

  private record Sample(int second, Map<Session, Integer> sessions) {}

  private final String source;
  private final UnaryOperator<String> mask;
  private final Map<String, String> masked = new HashMap<>(Map.of("", ""));
  private final Map<String, Long> tables = new HashMap<>();
  private List<Period> periods = new ArrayList<>();
  private List<Sample> samples = new ArrayList<>();
  private long periodsSize;
  private long samplesSize;
  private long offered;
  private long stride = 1;

  /** The seconds that a period must have before another begins. */
  private double grain;

  DatabaseHistory(String source, UnaryOperator<String> mask) {
    this.source = source;
    this.mask = mask;
  }

  /** Returns the series of the sessions that are running or blocked. */
  static TargetMetric metric(String source, State state) {
    return state == State.BLOCKED
        ? new TargetMetric(source, "database_lock_wait", Kind.NUMBER, "sessions waiting for a lock")
        : new TargetMetric(source, "database_running", Kind.NUMBER, "sessions running a statement");
  }

  String source() {
    return source;
  }

  /** Adds what the statements used between two seconds of the run. */
  void add(double from, double to, Map<String, Usage> statements) {
    Map<String, Usage> harmless = new HashMap<>();
    statements.forEach((text, usage) -> harmless.merge(harmless(text), usage, Usage::plus));
    append(new Period(from, to, harmless));
    if (periodsSize > MAX_SIZE) {
      List<Period> finer = periods;
      grain = 2 * (to - finer.getFirst().from) / finer.size();
      periods = new ArrayList<>();
      periodsSize = 0;
      finer.forEach(this::append);
    }
  }

  private void append(Period next) {
    Period period = next;
    if (!periods.isEmpty() && periods.getLast().to - periods.getLast().from < grain) {
      Period last = periods.removeLast();
      periodsSize -= 1 + last.statements.size();
      next.statements.forEach((text, usage) -> last.statements.merge(text, usage, Usage::plus));
      period = new Period(last.from, next.to, last.statements);
    }
    periods.add(period);
    periodsSize += 1 + period.statements.size();
  }

  /** Adds a sample from a second of the run. */
  void add(int second, Map<Session, Integer> sessions) {
    if (offered++ % stride != 0) {
      return;
    }
    Map<Session, Integer> harmless = new HashMap<>();
    sessions.forEach((session, count) -> harmless.merge(harmless(session), count, Integer::sum));
    keep(new Sample(second, harmless));
    if (samplesSize > MAX_SIZE) {
      List<Sample> all = samples;
      samples = new ArrayList<>();
      samplesSize = 0;
      stride *= 2;
      for (int i = 0; i < all.size(); i += 2) {
        keep(all.get(i));
      }
    }
  }

  private void keep(Sample sample) {
    samples.add(sample);
    samplesSize += 1 + sample.sessions.size();
  }

  void setTables(Map<String, Long> rows) {
    tables.clear();
    rows.forEach((name, count) -> tables.put(mask.apply(name), count));
  }

  /** Returns the rows of each table. */
  Map<String, Long> tables() {
    return tables;
  }

  /** Returns what each statement used in the periods that lie mostly before a second. */
  Map<String, Usage> statements(double until) {
    Map<String, Usage> sums = new HashMap<>();
    periods.stream()
        .filter(period -> (period.from + period.to) / 2 < until)
        .forEach(
            period ->
                period.statements.forEach((text, usage) -> sums.merge(text, usage, Usage::plus)));
    return sums;
  }

  /**
   * Returns how many sessions each statement occupied on average in the selected seconds. A
   * statement whose calls take a second or more is left out, because all its time counts for the
   * period in which it ends.
   */
  Map<String, Double> occupied(IntPredicate seconds) {
    return rates(
        seconds, usage -> usage.millis() < 1_000.0 * usage.calls() ? usage.millis() / 1_000 : 0);
  }

  /** Returns how much each statement used per second in the selected seconds, if anything. */
  Map<String, Double> rates(IntPredicate seconds, ToDoubleFunction<Usage> amount) {
    List<Period> selected =
        periods.stream().filter(each -> seconds.test((int) ((each.from + each.to) / 2))).toList();
    double length = selected.stream().mapToDouble(each -> each.to - each.from).sum();
    Map<String, Double> rates = new HashMap<>();
    for (Period period : selected) {
      period.statements.forEach(
          (text, usage) -> rates.merge(text, amount.applyAsDouble(usage) / length, Double::sum));
    }
    rates.values().removeIf(rate -> !(rate > 0 && length > 0));
    return rates;
  }

  /** Returns the samples of the selected seconds. */
  List<Map<Session, Integer>> samples(IntPredicate seconds) {
    return samples.stream()
        .filter(each -> seconds.test(each.second))
        .map(Sample::sessions)
        .toList();
  }

  private Session harmless(Session session) {
    Session blocker = session.blocker();
    return new Session(
        session.state(), harmless(session.statement()), blocker == null ? null : harmless(blocker));
  }

  private String harmless(String text) {
    return masked.size() < MAX_TEXTS
        ? masked.computeIfAbsent(text, mask)
        : masked.getOrDefault(text, StatementResult.OTHER);
  }
}
