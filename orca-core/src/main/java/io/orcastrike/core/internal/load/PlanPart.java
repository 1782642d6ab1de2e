package io.orcastrike.core.internal.load;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of a plan that runs: the selected workloads and scenarios, without those of weight 0.
 *
 * <p>Immutable.
 */
public final class PlanPart {
  private final Plan whole;
  private final List<String> only;
  private final Set<String> omitted = new HashSet<>();
  private final Plan plan;

  /** Thrown if a selected name is not that of a workload, or of a scenario that runs. */
  public static final class UnknownNameException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnknownNameException(String name, Set<String> known) {
      super(
          "the plan runs no workload or scenario \"%s\"; expected one of %s"
              .formatted(name, known));
    }
  }

  /**
   * Selects from a plan.
   *
   * @param only the names of workloads and scenarios; none selects all
   * @throws IllegalArgumentException if there is no plan, or a name is unknown
   */
  public PlanPart(@Nullable Plan whole, List<String> only) {
    if (whole == null) {
      throw new IllegalArgumentException("plan() returned null");
    }
    this.whole = whole;
    this.only = List.copyOf(only);
    checkNames();
    List<Workload> workloads = new ArrayList<>();
    for (Workload workload : Inspection.workloads(whole)) {
      List<WeightedScenario> mix = selected(workload);
      running(workload).stream()
          .filter(each -> !mix.contains(each))
          .forEach(each -> omitted.add(each.name()));
      if (!mix.isEmpty()) {
        double share = weight(mix) / weight(workload.scenarios());
        workloads.add(
            new Workload(
                workload.name(),
                share == 1 ? workload.profile() : workload.profile().times(share),
                mix,
                predecessor(workload),
                startsEarlier(workload) ? Duration.ZERO : workload.delay()));
      }
    }
    this.plan =
        workloads.equals(Inspection.workloads(whole))
            ? whole
            : with(
                workloads,
                whole.thresholds().stream().filter(each -> applies(each, workloads)).toList());
  }

  /** Returns the part as a plan of its own. */
  public Plan plan() {
    return plan;
  }

  /** Returns the plan as the test made it. */
  public Plan whole() {
    return whole;
  }

  /** Tells whether the whole plan would run more. */
  public boolean omitsLoad() {
    return !omitted.isEmpty();
  }

  /** Returns the thresholds of the whole plan that cannot apply to this part. */
  public List<Threshold> omittedThresholds() {
    return whole.thresholds().stream().filter(each -> !plan.thresholds().contains(each)).toList();
  }

  /**
   * Tells whether the plan's thresholds on a metric are left out if its name is never recorded. A
   * plan does not say which scenario records a name, so it may belong to an omitted one. A counter
   * that is never recorded is simply 0.
   */
  public boolean mayLack(Metric metric) {
    return coversOmitted(metric)
        && metric.kind() != Threshold.Kind.COUNTER
        && plan.thresholds().stream().map(Threshold::metric).anyMatch(metric::equals);
  }

  /**
   * Returns the plan with other workloads and thresholds, unchecked. A disruption goes with the
   * threshold on its recovery, and the thresholds that apply during it go with the disruption.
   */
  Plan with(List<Workload> workloads, List<Threshold> thresholds) {
    Inspection.Parts all = Inspection.parts(whole);
    Set<Metric> limited = thresholds.stream().map(Threshold::metric).collect(Collectors.toSet());
    List<String> skipped =
        all.disruptions().stream()
            .map(Inspection.PlannedDisruption::name)
            .filter(name -> !limited.contains(Metric.recovery(name)))
            .toList();
    return Inspection.plan(
        new Inspection.Parts(
            all.name(),
            all.targets(),
            workloads,
            thresholds.stream()
                .filter(it -> it.during().filter(skipped::contains).isEmpty())
                .toList(),
            all.verifications(),
            all.finalChecks(),
            all.disruptions().stream().filter(it -> !skipped.contains(it.name())).toList()));
  }

  private void checkNames() {
    Set<String> known = new LinkedHashSet<>();
    for (Workload workload : Inspection.workloads(whole)) {
      known.add(workload.name());
      running(workload).forEach(each -> known.add(each.name()));
    }
    for (String name : only) {
      if (!known.contains(name)) {
        throw new UnknownNameException(name, known);
      }
    }
  }

  private static List<WeightedScenario> running(Workload workload) {
    return workload.scenarios().stream().filter(each -> each.weight() > 0).toList();
  }

  private List<WeightedScenario> selected(Workload workload) {
    boolean isWhole = only.isEmpty() || only.contains(workload.name());
    return running(workload).stream()
        .filter(each -> isWhole || only.contains(each.name()))
        .toList();
  }

  /** Returns the nearest selected workload among those that run before this one in turn. */
  private Optional<String> predecessor(Workload workload) {
    return Inspection.workloads(whole).stream()
        .filter(each -> workload.after().equals(Optional.of(each.name())))
        .findFirst()
        .flatMap(each -> selected(each).isEmpty() ? predecessor(each) : workload.after());
  }

  private boolean startsEarlier(Workload workload) {
    return !selected(workload).isEmpty() && !predecessor(workload).equals(workload.after());
  }

  private boolean coversOmitted(Metric metric) {
    return omitted.stream().anyMatch(name -> Inspection.selector(metric).covers(name));
  }

  private boolean applies(Threshold threshold, List<Workload> workloads) {
    boolean needsOmittedLoad =
        Inspection.isTotal(threshold.metric().kind())
            && threshold.comparison().isMinimum()
            && coversOmitted(threshold.metric());
    boolean missesItsPeriod =
        (threshold.from().isPositive() || threshold.until().isPresent() || isRecovery(threshold))
            && Inspection.workloads(whole).stream().anyMatch(this::startsEarlier);
    Optional<Metric> recovery = threshold.during().map(Metric::recovery);
    List<Threshold> needed =
        whole.thresholds().stream()
            .filter(it -> it.equals(threshold) || recovery.equals(Optional.of(it.metric())))
            .toList();
    // A new mistake is a workload, a scenario or a time that the part does not have.
    Set<String> mistakes = new HashSet<>(Inspection.mistakes(with(workloads, needed)));
    if (!mistakes.isEmpty()) {
      Inspection.mistakes(with(workloads, List.of())).forEach(mistakes::remove);
      Inspection.mistakes(whole).forEach(mistakes::remove);
    }
    return mistakes.isEmpty() && !needsOmittedLoad && !missesItsPeriod;
  }

  static boolean isRecovery(Threshold threshold) {
    return threshold.metric().kind() == Threshold.Kind.RECOVERY;
  }

  private static double weight(List<WeightedScenario> mix) {
    return mix.stream().mapToInt(WeightedScenario::weight).sum();
  }
}
