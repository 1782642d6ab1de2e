package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.Answer;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Texts;
import io.orcastrike.result.internal.wording.Trust;
import java.util.ArrayList;
import java.util.List;

/** Says how far a comparison can be trusted. */
final class ComparisonTrust {
  /** With fewer earlier runs, a time may rise by a third or more and not count as worse. */
  private static final int ENOUGH_RUNS = 3;

  private final Trust before;
  private final Trust after;
  private final Comparison comparison;

  ComparisonTrust(RunReport before, RunReport after, Comparison comparison) {
    this.before = new Trust(before);
    this.after = new Trust(after);
    this.comparison = comparison;
  }

  Answer.Trust level() {
    return Trust.level(isReliable(), isUsable());
  }

  String text() {
    if (comparison.outcome() == Outcome.NOT_COMPARABLE) {
      String machine = comparison.slowerOnBusierMachine() ? after.detailsBeside(before) : "";
      return Trust.sentences(List.of("these runs cannot rule out a regression", machine));
    }
    List<String> text = new ArrayList<>();
    if (comparison.isPair()) {
      text.add(after.detailsBeside(before, "Old build", "New build"));
    } else {
      text.add(
          "%s compared with %s%s."
              .formatted(
                  Formats.plural(comparison.runsAfter(), "run"),
                  Formats.plural(comparison.runsBefore(), "earlier run"),
                  isCoarse() ? ", so only a large change would show" : ""));
      text.add(after.detailsBeside(before));
    }
    List<String> unjudged = comparison.unjudged();
    if (!unjudged.isEmpty()) {
      text.add("Orca could not compare " + String.join(", ", Texts.few(unjudged)));
    }
    return Trust.sentences(text);
  }

  private boolean isUsable() {
    return comparison.outcome() != Outcome.NOT_COMPARABLE && before.isUsable() && after.isUsable();
  }

  private boolean isReliable() {
    return isUsable()
        && before.isReliable()
        && after.isReliable()
        && comparison.doubts().isEmpty()
        && !isCoarse();
  }

  private boolean isCoarse() {
    return !comparison.isPair()
        && comparison.outcome() == Outcome.NOISE
        && comparison.runsBefore() < ENOUGH_RUNS;
  }
}
