package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A scenario that two runs have, and which of its figures can be compared between them. */
record SharedScenario(
    String name, RunSamples before, RunSamples after, boolean hasSameLoad, boolean hasSameMix) {
  /** The longest iteration that is short, as a share of the load's duration. */
  private static final double SHORT = 0.1;

  /** The mean size of fewer answers says little. */
  private static final int MIN_ANSWERS = 10;

  /** Figures that cannot be compared, and the difference between the runs that prevents it. */
  enum Omission {
    THROUGHPUT_FOR_LOAD,
    THROUGHPUT_FOR_TIMING,
    REQUESTS_FOR_MIX,
    REQUESTS_FOR_TIMING
  }

  /** The mean size of a step's answers, in bytes. */
  record Resized(Selector step, double was, double is) {}

  /**
   * Returns the scenarios that both runs measured.
   *
   * @param less where the later run asked less of the target
   * @param more where the earlier run did
   */
  static List<SharedScenario> all(
      RunReport before,
      RunReport after,
      Shortfalls less,
      Shortfalls more,
      Set<String> ignoredParameters) {
    RunSamples was = new RunSamples(before);
    RunSamples is = new RunSamples(after);
    return RunSamples.scenarios(after).stream()
        .filter(RunSamples.scenarios(before)::contains)
        .map(
            name -> {
              boolean hasSameLoad =
                  !less.hasLessLoad(name)
                      && !more.hasLessLoad(name)
                      && was.hasLoadOf(is, name, ignoredParameters);
              boolean hasSameMix = !less.hasRarerSteps(name) && !more.hasRarerSteps(name);
              return new SharedScenario(name, was, is, hasSameLoad, hasSameMix);
            })
        .toList();
  }

  /**
   * Returns the keys of its requests, if they are comparable, and of its iterations. In a scenario
   * without steps, both are the same.
   */
  List<Selector> overallKeys() {
    if (before.steps(name).isEmpty() && after.steps(name).isEmpty()) {
      return List.of(Subjects.requests(name));
    }
    return !steps().isEmpty() && hasSameMix && coversSameParts()
        ? List.of(Subjects.requests(name), Subjects.iterations(name))
        : List.of(Subjects.iterations(name));
  }

  /** Returns the steps that both runs have. */
  List<Selector> steps() {
    return after.steps(name).stream().filter(before.steps(name)::contains).toList();
  }

  List<CheckResult> checks() {
    return after.checks(name);
  }

  /** Tells whether the plan sets its rate, as it does for arrivals. */
  boolean hasPlannedRate() {
    return after.hasOnlyArrivals(name);
  }

  /**
   * Tells whether the throughput of an overall key can be compared. That of the requests of short
   * iterations cannot: they come in bursts, which the test for random events would mistake for a
   * change.
   */
  boolean hasComparableThroughput(Selector key) {
    return hasSameLoad && coversSameParts() && (key.equals(overallKeys().getLast()) || !isShort());
  }

  List<Omission> omissions() {
    boolean isAligned = coversSameParts();
    List<Omission> omissions = new ArrayList<>();
    if (!hasSameLoad || !isAligned) {
      omissions.add(isAligned ? Omission.THROUGHPUT_FOR_LOAD : Omission.THROUGHPUT_FOR_TIMING);
    }
    if (!steps().isEmpty() && (!hasSameMix || !isAligned)) {
      omissions.add(isAligned ? Omission.REQUESTS_FOR_MIX : Omission.REQUESTS_FOR_TIMING);
    }
    return omissions;
  }

  /** Returns the steps whose answers at least halved or doubled in size. */
  List<Resized> resizedAnswers() {
    return steps().stream().flatMap(step -> resized(step).stream()).toList();
  }

  private Optional<Resized> resized(Selector step) {
    double was = answerBytes(before.measured(step));
    double is = answerBytes(after.measured(step));
    return was != is && Math.max(was, is) >= 2 * Math.min(was, is)
        ? Optional.of(new Resized(step, was, is))
        : Optional.empty();
  }

  private static double answerBytes(Stats step) {
    return step.succeeded() < Math.max(MIN_ANSWERS, 2 * step.failed())
        ? Double.NaN
        : (double) step.receivedBytes() / step.count();
  }

  /**
   * Tells whether both runs measured the same parts of its iterations. If not, rates and the mix of
   * requests differ whatever the target does.
   */
  private boolean coversSameParts() {
    return before.hasSameTiming(after, name) || isShort();
  }

  /**
   * Tells whether its iterations are so short that the start and the end of the load cannot look
   * like a change. Those edges shift a rate by at most the length of an iteration divided by the
   * length of the load.
   */
  private boolean isShort() {
    return Stream.of(before, after)
        .noneMatch(run -> run.isCutOff(name) || run.relativeLength(name) > SHORT);
  }
}
