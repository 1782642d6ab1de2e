package io.orcastrike.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gives the engine and other tools read access to plans and their parts. A load test does not need
 * it.
 */
@Experimental
public final class Inspection {
  private Inspection() {}

  /** Returns all that a plan consists of. */
  public static Parts parts(Plan plan) {
    return plan.parts();
  }

  /**
   * Returns a plan without applying the rules for plans, which may be stricter than when the parts
   * were recorded.
   */
  public static Plan plan(Parts parts) {
    return new Plan(parts);
  }

  /** Returns the rules that a {@linkplain #plan plan made from parts} breaks, as sentences. */
  public static List<String> mistakes(Plan plan) {
    Mistakes mistakes = new Mistakes(new ArrayList<>(), "");
    PlanRules.check(plan, mistakes);
    return List.copyOf(mistakes.found());
  }

  /**
   * Returns the plan, if it keeps the rules for plans.
   *
   * @throws InvalidPlanException if the plan has {@link #mistakes}
   */
  public static Plan check(Plan plan) {
    return PlanRules.checked(plan, List.of());
  }

  /** Returns the workloads, in the order they were added; at least one. */
  public static List<Workload> workloads(Plan plan) {
    return plan.workloads();
  }

  /** Returns how the ledgers are verified, in the order they were added. */
  public static List<Verification> verifications(Plan plan) {
    return plan.parts().verifications();
  }

  /** Returns the ledgers' names, in the same order. */
  public static List<String> ledgers(Plan plan) {
    return plan.ledgers();
  }

  /** Returns the final checks, in the order they were added. */
  public static List<NamedCheck> finalChecks(Plan plan) {
    return plan.parts().finalChecks();
  }

  /** Returns the disruptions, the earliest first. */
  public static List<PlannedDisruption> disruptions(Plan plan) {
    return plan.parts().disruptions();
  }

  /** Returns the threshold on the recovery from one of a plan's disruptions. */
  public static Threshold recovery(Plan plan, PlannedDisruption disruption) {
    return plan.recoveries(disruption).getFirst();
  }

  /** Returns the limit of a threshold on a time. */
  public static Duration limit(Threshold threshold) {
    return Duration.ofNanos(Math.round(threshold.bound() * 1e6));
  }

  /** Returns the source of a feeder's rows. */
  public static <T> Source<T> source(Feeder<T> feeder) {
    return feeder.source();
  }

  /**
   * Returns a row of a file. It takes ownership of the collections.
   *
   * @param place names the file and the row, for messages
   * @param advice returns what to add to the message about an unknown field
   */
  public static Row row(
      Map<String, String> fields,
      Set<String> jsonFields,
      Supplier<String> place,
      UnaryOperator<String> advice) {
    return new Row(fields, jsonFields, place, advice);
  }

  /** Returns the parameters asked for so far, sorted by name and not masked. */
  public static List<ParameterInfo> asked(Parameters parameters) {
    return parameters.described();
  }

  /** Returns the secrets asked for so far, so that they can be masked. */
  public static Set<Secret> revealed(Parameters parameters) {
    return parameters.revealed();
  }

  /**
   * Tells whether a secret was turned into its mask: one of a test, or with null any in this JVM.
   */
  public static boolean hasPrintedSecret(@Nullable Parameters parameters) {
    return parameters == null ? Secret.wasAnyPrinted : parameters.wasSecretPrinted.get();
  }

  /** Returns the given values, and the defaults so far, whose names say that they are secrets. */
  public static Set<String> secretValues(Parameters parameters) {
    return parameters.secretValues();
  }

  /** Returns how a metric was narrowed; {@link Selector#ALL} if it was not. */
  public static Selector selector(Metric metric) {
    return ((AbstractMetric) metric).selector();
  }

  /** Returns the names that a metric {@linkplain Metric.OfRequests#except exempts}. */
  public static List<String> exempted(Metric metric) {
    return ((AbstractMetric) metric).definition.exempted();
  }

  /** Tells whether a threshold is judged only {@linkplain Threshold#byCount by count}. */
  public static boolean isByCount(Threshold threshold) {
    return threshold.isByCount();
  }

  /** Tells whether a failure suggests that the target was too slow. */
  public static boolean measuresSpeed(Threshold.Kind kind) {
    return kind.has(Threshold.Trait.SPEED);
  }

  /**
   * Tells whether a kind's figure is a total, or a total per second. Such a figure is too low
   * whenever some of the load is left out, however well the target coped.
   */
  public static boolean isTotal(Threshold.Kind kind) {
    return kind.has(Threshold.Trait.TOTAL);
  }

  /**
   * Tells whether a service has not recovered from a disruption while it breaks a threshold. That
   * holds for whatever windows can judge, except a minimum on a total, which a window can miss just
   * because little load was planned for it.
   */
  public static boolean definesRecovery(Threshold threshold) {
    Threshold.Kind kind = threshold.metric().kind();
    return kind.has(Threshold.Trait.WINDOWS)
        && !(isTotal(kind) && threshold.comparison().isMinimum())
        && threshold.during().isEmpty();
  }

  /** All that a plan consists of, in the order it was added. Disruptions are sorted by start. */
  @Experimental
  public record Parts(
      String name,
      List<Target> targets,
      List<Workload> workloads,
      List<Threshold> thresholds,
      List<Verification> verifications,
      List<NamedCheck> finalChecks,
      List<PlannedDisruption> disruptions) {
    /** Copies the lists. */
    public Parts {
      targets = List.copyOf(targets);
      workloads = List.copyOf(workloads);
      thresholds = List.copyOf(thresholds);
      verifications = List.copyOf(verifications);
      finalChecks = List.copyOf(finalChecks);
      disruptions =
          disruptions.stream().sorted(Comparator.comparing(PlannedDisruption::start)).toList();
    }
  }

  /**
   * How a ledger is verified; see {@link Plan.Builder#verify}.
   *
   * @param deadline how long a write may take to appear once reading has begun
   */
  @Experimental
  public record Verification(Ledger ledger, Duration deadline, Ledger.Reader reader) {}

  /** A final check and its name. */
  @Experimental
  public record NamedCheck(String name, FinalCheck body) {}

  /** A disruption, with its name and its start; see {@link Plan.Builder#disrupt}. */
  @Experimental
  public record PlannedDisruption(String name, Duration start, Disruption body) {}

  /**
   * The source of a feeder's rows.
   *
   * @param <T> the row type
   */
  @Experimental
  public sealed interface Source<T> {

    /**
     * A resource beside the test's classes.
     *
     * @param columns the names of the fields; empty if a header line has them
     */
    @Experimental
    record Csv(String resource, char separator, List<String> columns) implements Source<Row> {
      /** Rejects separators that have another meaning in CSV. */
      public Csv {
        columns = List.copyOf(columns);
        if ("\"\r\n".indexOf(separator) >= 0 || Character.isSurrogate(separator)) {
          throw new IllegalArgumentException(
              "CSV separator must not be a quote, a line break or a surrogate (%s)"
                  .formatted(resource));
        }
      }
    }

    /** A resource beside the test's classes, a JSON array of objects. */
    @Experimental
    record JsonArray(String resource) implements Source<Row> {}

    /** A resource beside the test's classes, one JSON object a line. */
    @Experimental
    record JsonLines(String resource) implements Source<Row> {}

    /** Rows that the leader takes from the test after {@code setUp}, and sends to the drones. */
    @Experimental
    record FromSetUp(Supplier<List<Row>> rows) implements Source<Row> {}

    /** Rows that the test supplies itself, identical on every drone. */
    @Experimental
    record Rows<T>(List<T> rows) implements Source<T> {
      /** Copies the rows. */
      public Rows {
        rows = List.copyOf(rows);
      }
    }
  }
}
