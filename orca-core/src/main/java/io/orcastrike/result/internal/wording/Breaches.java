package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The breaches of a run, the worst first. One fault, such as a wrong password, can break the
 * defaults on requests, iterations, checks and the users' time all at once, so some say nothing
 * new.
 *
 * <p>Immutable.
 */
public final class Breaches {
  private final List<Breach> all;
  private final List<Fault> faults;
  private final Failures failures;

  public Breaches(RunReport report) {
    all =
        ThresholdResults.breaches(report)
            .sorted(Breach.WORST_FIRST)
            .map(each -> new Breach(report, each))
            .toList();
    faults = all.stream().flatMap(each -> each.result().faults().stream()).distinct().toList();
    failures = new Failures(report);
  }

  public List<Breach> all() {
    return all;
  }

  /** Returns the one that the first line names. */
  public Optional<Breach> worst() {
    return all.stream().findFirst();
  }

  /** Returns those that failed, without those that could not be judged. */
  List<Breach> failed() {
    return all.stream().filter(Breach::hasFailed).toList();
  }

  boolean anyFailed(Breach.Topic topic) {
    return all.stream().anyMatch(each -> each.hasFailed(topic));
  }

  /** Returns them without a default if worse ones have all its faults. */
  public List<Breach> distinct() {
    List<Breach> distinct = new ArrayList<>();
    Set<Object> shown = new HashSet<>();
    for (Breach breach : all) {
      List<Object> roots = roots(breach);
      if (shown.addAll(roots) || roots.isEmpty() || !isFailedDefault(breach)) {
        distinct.add(breach);
      }
    }
    return distinct;
  }

  /** Returns what neither their figures nor the cause of the run says. */
  public List<String> explanations() {
    return distinct().stream().map(Breach::explanation).filter(text -> !text.isEmpty()).toList();
  }

  /**
   * Returns the worst default that failed, unless a limit of the plan failed too: allowing more
   * would then not change the verdict.
   */
  Optional<Breach> failedDefault() {
    return failed().stream().allMatch(Breaches::isFailedDefault)
        ? failed().stream().findFirst()
        : Optional.empty();
  }

  /** Tells whether a breach is a failed default that has no fault but those of another. */
  boolean repeats(Breach breach, Breach other) {
    List<Object> roots = roots(breach);
    return isFailedDefault(breach) && !roots.isEmpty() && roots(other).containsAll(roots);
  }

  private static boolean isFailedDefault(Breach breach) {
    return breach.hasFailed() && breach.result().origin() == Origin.DEFAULT;
  }

  private List<Object> roots(Breach breach) {
    return breach.result().faults().stream().map(this::root).toList();
  }

  /** Returns a value that is equal for all signs of one fault, in whichever scenario. */
  private Object root(Fault fault) {
    if (fault instanceof Fault.StepFailed it) {
      return it.cause().isEmpty() ? it : List.of(it.place().step(), ThresholdWording.cause(it));
    }
    return faults.stream()
        .filter(error -> signs(error).equals(List.of(fault)))
        .findFirst()
        .map(this::root)
        .orElse(fault);
  }

  /**
   * A lost connection and a hang are also recorded as errors. Returns those that an error could
   * stand for; if there are several, it is not known which.
   */
  private List<Fault> signs(Fault error) {
    return switch (error) {
      case Fault.StepFailed it -> signs(it.place(), it.failed(), it.cause());
      case Fault.IterationsFailed it -> signs(it.place(), it.failed(), it.cause());
      default -> List.of();
    };
  }

  private List<Fault> signs(Fault.Place place, long failed, Optional<Fault.Cause> cause) {
    long alike =
        cause.map(it -> it.status().isPresent() ? 0 : it.count().orElse(failed)).orElse(0L);
    return faults.stream()
        .filter(
            fault ->
                switch (fault) {
                  case Fault.ConnectionsLost it ->
                      it.scenario().equals(place.scenario()) && it.lost() == alike;
                  case Fault.Hang it -> failures.mostlyTimedOut() && it.place().equals(place);
                  default -> false;
                })
        .toList();
  }
}
