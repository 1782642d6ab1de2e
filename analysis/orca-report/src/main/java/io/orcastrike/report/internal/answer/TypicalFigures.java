package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.TypicalTime;
import io.orcastrike.report.compare.TypicalTime.Rating;
import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/** Words the typical times of a pair, and makes their table. */
public final class TypicalFigures {
  /** Slower requests come first, then faster ones, and then those that may be the slowest. */
  private static final Comparator<TypicalTime> MOST_TELLING =
      Comparator.comparing(TypicalTime::rating)
          .thenComparingDouble(it -> it.ratio().map(ratio -> -size(it, ratio)).orElse(0.0));

  private final List<TypicalTime> times;
  private final List<Selector> keys;

  TypicalFigures(Comparison comparison) {
    times = comparison.typicalTimes().stream().sorted(MOST_TELLING).toList();
    keys = times.stream().map(TypicalTime::key).toList();
  }

  private static double size(TypicalTime time, Ratio ratio) {
    return isClear(time) ? Math.abs(Math.log(ratio.typical())) : ratio.high();
  }

  static boolean isClear(TypicalTime time) {
    return time.rating() == Rating.SLOWER || time.rating() == Rating.FASTER;
  }

  /** Returns the requests, the most telling first. */
  public List<TypicalTime> rows() {
    return times;
  }

  public String name(TypicalTime time) {
    return Subjects.words(time.key(), keys);
  }

  /** Says which requests are slower or faster, if any is. It singles out none if most are. */
  Optional<String> clause(Rating way) {
    List<TypicalTime> changed = times.stream().filter(it -> it.rating() == way).toList();
    if (changed.isEmpty()) {
      return Optional.empty();
    }
    String word = way == Rating.SLOWER ? "slower" : "faster";
    Ratio most = changed.getFirst().ratio().orElseThrow();
    long judged = judged().count();
    if (changed.size() > 1 && 2L * changed.size() > judged) {
      return Optional.of(
          "%s requests are typically %s than in the old build, by %s"
              .formatted(
                  howMany(changed.size()),
                  word,
                  range(changed.getLast().ratio().orElseThrow().typical(), most.typical())));
    }
    String others =
        changed.size() == 1
            ? ""
            : ", and %s %s %s"
                .formatted(
                    Formats.plural(changed.size() - 1, "more request"),
                    changed.size() == 2 ? "is" : "are",
                    word);
    return Optional.of(
        "%s is typically %s %s than in the old build (%s)%s"
            .formatted(
                name(changed.getFirst()),
                percent(most.typical()),
                word,
                way == Rating.SLOWER
                    ? range(most.low(), most.high())
                    : range(most.high(), most.low()),
                others));
  }

  private String howMany(int requests) {
    if (requests < times.size()) {
      return Formats.count(requests) + " of " + Formats.count(times.size());
    }
    return requests == 2 ? "both" : "all " + Formats.count(requests);
  }

  /** Says how large a slowdown the intervals rule out. */
  String ruledOut() {
    double high =
        judged().flatMap(it -> it.ratio().stream()).mapToDouble(Ratio::high).max().orElse(1);
    long judged = judged().count();
    return (judged == times.size()
            ? "no request's typical time is"
            : "%s of %s could be compared; no typical time there is"
                .formatted(Formats.count(judged), Formats.plural(times.size(), "request")))
        + " more than %s longer than in the old build".formatted(percent(Math.max(high, 1.01)));
  }

  private Stream<TypicalTime> judged() {
    return times.stream().filter(TypicalTime::isJudged);
  }

  private static String range(double nearest, double furthest) {
    String from = percent(nearest);
    return from.equals(percent(furthest)) ? from : from + " to " + percent(furthest);
  }

  /** Returns the distance of a ratio from 1, such as {@code 24%}. */
  private static String percent(double ratio) {
    double percent = 100 * Math.abs(ratio - 1);
    // 0% would deny a clear change, and 100% faster would be no time at all.
    boolean needsFraction = percent < 0.5 || (ratio < 1 && percent >= 99.5);
    return (needsFraction
            ? String.format(Locale.ROOT, "%.1f", Math.min(percent, 99.9))
            : Formats.count(Math.round(percent)))
        + "%";
  }

  private static String signed(double ratio) {
    return Math.abs(ratio - 1) < 0.0005 ? "0%" : (ratio < 1 ? "-" : "+") + percent(ratio);
  }

  /** Returns a change with its interval, such as {@code +24% (+16% to +32%)}. */
  public static String text(Ratio ratio) {
    return "%s (%s)".formatted(signed(ratio.typical()), interval(ratio));
  }

  private static String interval(Ratio ratio) {
    return signed(ratio.low()) + " to " + signed(ratio.high());
  }

  /** Returns the table of the most telling requests, if there are any. */
  public Optional<Figures<?>> table(int max) {
    if (times.isEmpty()) {
      return Optional.empty();
    }
    Table<TypicalTime> table =
        Table.of(times.stream().limit(max).toList())
            .name("typical time", this::name)
            .column(
                "old median",
                Column.Kind.NUMBER,
                row -> figure(row.oldMillis().stream().boxed().findAny(), Formats::timeOfMillis))
            .column(
                "change",
                Column.Kind.NUMBER,
                row -> figure(row.ratio().map(Ratio::typical), TypicalFigures::signed))
            .text("interval", row -> row.ratio().map(TypicalFigures::interval).orElse(Formats.NONE))
            .text("result", TypicalFigures::result);
    return Optional.of(
        new Figures<>(
            "typical times",
            table,
            row -> Optional.of(StatusStyle.BAD).filter(_ -> row.rating() == Rating.SLOWER),
            times.size() > max ? Formats.plural(times.size() - max, "more request") : "",
            false));
  }

  private static Cell figure(Optional<Double> value, DoubleFunction<String> format) {
    return new Cell.Figure(value.map(format::apply).orElse(Formats.NONE), value.orElse(Double.NaN));
  }

  private static String result(TypicalTime time) {
    return switch (time.rating()) {
      case SLOWER -> "slower";
      case FASTER -> "faster";
      case NO_CLEAR_CHANGE -> "no clear change";
      case TOO_FEW_VALUES -> "not judged";
      case NOT_IN_OLD_BUILD -> "not compared";
    };
  }
}
