package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.number;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides when each call of a visit is sent: after a pause, or together with others.
 *
 * <p>Calls must be added in order. Used by one thread.
 */
final class Batches {
  private static final long MIN_PAUSE_MILLIS = 500;

  /** A call, with the comments that mark its doubtful values. */
  record Step(int index, Exchange exchange, Expression call, String marks) {}

  /**
   * Calls that are sent together, or a single one.
   *
   * @param pause comes before them
   */
  record Batch(Optional<Expression> pause, List<Step> steps) {}

  private final Variables variables;
  private final List<Batch> batches = new ArrayList<>();

  /** When the last of the calls before the latest batch ended. */
  private long endedBefore;

  /** How many calls are sent at another time than recorded, by the reason. */
  private final Map<String, Integer> moved = new TreeMap<>();

  Batches(Visit visit, Variables variables) {
    this.variables = variables;
    this.endedBefore = visit.exchanges().getFirst().startedAt();
  }

  List<Batch> all() {
    return List.copyOf(batches);
  }

  /** A call joins the latest batch if it began before any answer to that, and needs none. */
  void add(Step step) {
    long start = step.exchange().startedAt();
    List<Step> latest = batches.isEmpty() ? List.of() : batches.getLast().steps();
    if (latest.isEmpty()
        || latest.stream().anyMatch(each -> each.exchange().answeredAt() <= start)
        || variables.latestSource(step.call()) >= latest.getFirst().index()) {
      endedBefore =
          latest.stream()
              .mapToLong(each -> each.exchange().endedAt())
              .reduce(endedBefore, Math::max);
      batches.add(new Batch(pause(start - endedBefore), new ArrayList<>()));
    }
    batches.getLast().steps().add(step);
    if (start < endedBefore) {
      moved.merge("calls that wait for an earlier one, which they overlapped", 1, Integer::sum);
    } else if (start - batches.getLast().steps().getFirst().exchange().startedAt()
        >= MIN_PAUSE_MILLIS) {
      moved.merge("calls that are sent early, with one that they overlapped", 1, Integer::sum);
    }
  }

  /** Describes how the order of the calls differs from the recording. */
  List<String> differences() {
    return moved.entrySet().stream().map(each -> each.getKey() + ": " + each.getValue()).toList();
  }

  private static Optional<Expression> pause(long millis) {
    Expression time = Symbol.OF_SECONDS.with(number(Math.round(millis / 1e3)));
    return millis < MIN_PAUSE_MILLIS
        ? Optional.empty()
        : Optional.of(Symbol.IT.invoke("pause", time));
  }
}
