package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Says what failed and why, such as {@code "pay" failed 15 of 15 times with status 500}. One cause
 * must always get exactly the same sentence, whichever threshold it broke, because {@link Faults}
 * merges thresholds by that sentence.
 */
final class ErrorCauses {
  private static final int MAX_MESSAGE_LENGTH = 240;

  /**
   * A step that failed after the warm-up, or a scenario that failed outside of its steps.
   *
   * @param key the key of its most frequent error
   * @param cause the end of a sentence about that error, such as {@code " with status 500"}
   * @param hasOthers whether it also had errors with other causes
   */
  private record Failing(
      ErrorKey key, String name, long failed, long count, String cause, boolean hasOthers) {
    String counts() {
      return "%s of %s".formatted(Formats.count(failed), Formats.count(count));
    }
  }

  private ErrorCauses() {}

  /** Describes the most frequent cause of the errors that a metric covers. */
  static Optional<String> describe(Measurements run, Selector of) {
    List<String> steps = // a group also fails with the steps inside it
        StatsData.nodes(run.select(of)).filter(each -> each.failed() > 0).map(Stats::name).toList();
    return describe(
        run,
        key -> of.covers(key.scenario()) && (of.step().isEmpty() || steps.contains(key.step())));
  }

  /** Describes the most frequent cause of some errors; empty if none was after the warm-up. */
  static Optional<String> describe(Measurements run, Predicate<ErrorKey> selected) {
    List<Failing> all = failing(run);
    return all.stream()
        .filter(each -> selected.test(each.key))
        .findFirst()
        .map(most -> sentence(all.stream().filter(each -> each.cause.equals(most.cause)).toList()));
  }

  private static String sentence(List<Failing> alike) {
    Failing first = alike.getFirst();
    String mostly = hasErrorStatus(first.key) ? ", mostly" : ", most often";
    String text =
        "%s failed %s times%s%s"
            .formatted(first.name, first.counts(), first.hasOthers ? mostly : "", first.cause);
    if (alike.size() == 1) {
      return text;
    }
    Failing second = alike.get(1);
    return "%s; so did %s (%s)%s"
        .formatted(
            text,
            second.name,
            second.counts(),
            alike.size() > 2 ? " and %s more".formatted(alike.size() - 2) : "");
  }

  /** Returns everything that failed, the most failures first. */
  private static List<Failing> failing(Measurements run) {
    Map<List<String>, List<ErrorGroup>> byStep = new LinkedHashMap<>();
    for (ErrorGroup error : run.whole().errors()) {
      if (error.lastSecond() >= run.plan().measuredFrom()) {
        List<String> step = List.of(error.key().scenario(), error.key().step());
        byStep.computeIfAbsent(step, any -> new ArrayList<>()).add(error);
      }
    }
    return byStep.values().stream()
        .map(errors -> failing(errors, run.measured()))
        .filter(each -> each.failed > 0)
        .sorted(Comparator.comparingLong(Failing::failed).reversed())
        .toList();
  }

  private static Failing failing(List<ErrorGroup> errors, Stats run) {
    ErrorKey key = errors.getFirst().key();
    String cause = cause(errors.getFirst());
    boolean hasOthers = errors.stream().anyMatch(each -> !cause(each).equals(cause));
    long own = errors.stream().mapToLong(ErrorGroup::count).sum();
    Stats scenario = run.scenario(key.scenario());
    if (key.step().isEmpty()) {
      long unnamed = // these include the groups that failed by themselves
          scenario.children().stream()
              .filter(each -> each.kind() == Stats.Kind.UNNAMED)
              .mapToLong(Stats::failed)
              .sum();
      long failed = Math.min(own, unnamed);
      long count = Math.max(failed, scenario.iterations().count());
      String place = key.place().isEmpty() ? "" : " (%s)".formatted(key.place());
      return new Failing(
          key, Selection.name(key.scenario(), "") + place, failed, count, cause, hasOthers);
    }
    Stats step = scenario.step(key.step());
    boolean isUnique = step.count() == run.step(key.step()).count();
    String name = isUnique ? '"' + key.step() + '"' : Selection.name(key.scenario(), key.step());
    // A group's other failures are those of the steps inside it, which have their own causes.
    long failed = step.kind() == Stats.Kind.GROUP ? Math.min(own, step.failed()) : step.failed();
    return new Failing(key, name, failed, step.count(), cause, hasOthers);
  }

  /** An HTTP error is known by its number. Other codes, such as a WebSocket's, need the message. */
  private static boolean hasErrorStatus(ErrorKey key) {
    return key.status() >= 400 && key.status() < 600;
  }

  private static String cause(ErrorGroup error) {
    return hasErrorStatus(error.key())
        ? " with status " + error.key().status()
        : ": " + TextClipper.text(error.message(), MAX_MESSAGE_LENGTH);
  }
}
