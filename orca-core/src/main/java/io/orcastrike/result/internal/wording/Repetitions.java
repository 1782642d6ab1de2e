package io.orcastrike.result.internal.wording;

import io.orcastrike.api.RequirementException;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the failed defaults that say nothing new. One fault, such as a wrong password, can break
 * the defaults on requests, iterations, checks and the users' time all at once.
 */
public final class Repetitions {
  private final boolean mostlyTimedOut;
  private final List<Breach> breaches;
  private final List<Fault> faults;

  public Repetitions(RunReport report) {
    mostlyTimedOut = new Failures(report).mostlyTimedOut();
    breaches = Breach.all(report);
    faults = breaches.stream().flatMap(each -> each.limit().faults().stream()).distinct().toList();
  }

  /** Returns the breaches, without a default if worse ones have all its faults. */
  public List<Breach> distinct() {
    List<Breach> distinct = new ArrayList<>();
    Set<Object> shown = new HashSet<>();
    for (Breach breach : breaches) {
      List<Object> roots = roots(breach);
      if (shown.addAll(roots) || roots.isEmpty() || !isFailedDefault(breach)) {
        distinct.add(breach);
      }
    }
    return distinct;
  }

  /** Tells whether a breach is a failed default that has no fault but those of another. */
  boolean repeats(Breach breach, Breach other) {
    List<Object> roots = roots(breach);
    return isFailedDefault(breach) && !roots.isEmpty() && roots(other).containsAll(roots);
  }

  private static boolean isFailedDefault(Breach breach) {
    return breach.hasFailed() && breach.limit().origin() == Origin.DEFAULT;
  }

  private List<Object> roots(Breach breach) {
    return breach.limit().faults().stream().map(this::root).toList();
  }

  /** Returns a value that is equal for all signs of one fault, in whichever scenario. */
  private Object root(Fault fault) {
    if (fault instanceof Fault.StepFailed it) {
      return it.cause().isEmpty() ? it : List.of(it.place().step(), ThresholdWording.cause(it));
    }
    return faults.stream()
        .filter(error -> isSignOf(fault, error))
        .findFirst()
        .map(this::root)
        .orElse(fault);
  }

  /** A required check, a lost connection and a hang are also recorded as errors. */
  private boolean isSignOf(Fault sign, Fault error) {
    return switch (error) {
      case Fault.StepFailed it -> isSignOf(sign, it.place(), message(it.cause()));
      case Fault.IterationsFailed it -> isSignOf(sign, it.place(), message(it.cause()));
      default -> false;
    };
  }

  private boolean isSignOf(Fault sign, Fault.Place place, String message) {
    return switch (sign) {
      case Fault.CheckFailed it ->
          it.scenario().equals(place.scenario()) && requires(message, it.check(), place.step());
      case Fault.ConnectionsLost it ->
          it.scenario().equals(place.scenario())
              && it.cause().filter(cause -> message.contains(cause.message())).isPresent();
      case Fault.Hang it -> mostlyTimedOut && it.place().equals(place);
      default -> false;
    };
  }

  /**
   * Tells whether a message is that of the {@link RequirementException} for a check. A client puts
   * the step before the name of its check, and details after the message.
   */
  private static boolean requires(String message, String check, String step) {
    String prefix = step + ": ";
    String start = "required: " + check.substring(check.startsWith(prefix) ? prefix.length() : 0);
    return (message + ",").startsWith(start + ",") || message.startsWith(start + " (");
  }

  private static String message(Optional<Fault.Cause> cause) {
    return cause.map(Fault.Cause::message).orElse("");
  }
}
