package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how far the result of a run can be trusted, and how late Orca was. */
public record Trust(RunReport report) {
  /** A run that started less than this share of its iterations has visibly less load. */
  private static final double ALL_SENT = 0.99;

  /** A drone was starved if its mean lag was so many times that of each other one. */
  private static final int STARVED = 5;

  /** Smaller mean lags differ by chance. */
  private static final int MIN_LAG_MICROS = 1_000;

  /** Tells whether a fault is an effect of the drones' lag. */
  public static boolean wasLate(Fault fault) {
    return fault instanceof Fault.DronesTooBusy
        || (fault instanceof Fault.LoadNotGenerated && !(fault instanceof Fault.DroneShortage));
  }

  public boolean isUsable() {
    return switch (report.verdict()) {
      case INVALID, INCONCLUSIVE, USAGE, INTERNAL_ERROR -> false;
      default -> report.validity() != Validity.NO_LOAD;
    };
  }

  /**
   * Tells whether a threshold that held proves anything, which it does not without the planned
   * load.
   */
  public boolean hasLoad() {
    return isUsable() && report.faults(Fault.LoadNotGenerated.class).isEmpty();
  }

  public boolean isReliable() {
    return isUsable()
        && !report.info().isSmoke()
        && report.validity() == Validity.AS_PLANNED
        && doubts().isEmpty()
        && !waitedForPool()
        && report.faults(Fault.DroneApart.class).isEmpty();
  }

  private boolean waitedForPool() {
    return !report.faults(Fault.PoolWait.class).isEmpty();
  }

  public Answer.Trust level() {
    return level(isReliable(), isUsable());
  }

  public static Answer.Trust level(boolean isReliable, boolean isUsable) {
    return isReliable
        ? Answer.Trust.RELIABLE
        : isUsable ? Answer.Trust.ROUGH : Answer.Trust.UNUSABLE;
  }

  /** Returns the sentences that follow the first word. */
  public String details() {
    return sentences(clauses(bestCase()));
  }

  /** Like {@link #details}, for a comparison. What is true of both runs is said once. */
  public String detailsBeside(Trust earlier) {
    return detailsBeside(earlier, "Earlier run", "Later run");
  }

  /** Like {@link #detailsBeside(Trust)}, with other labels for the two runs. */
  public String detailsBeside(Trust earlier, String ofEarlier, String ofThis) {
    List<String> before = earlier.clauses("");
    List<String> after = clauses(bestCase());
    if (before.equals(after)) {
      return sentences(after);
    }
    return sentences(
        List.of(
            labelled(ofEarlier, before.stream().filter(each -> !after.contains(each))),
            labelled(ofThis, after.stream().filter(each -> !before.contains(each))),
            labelled("Both runs", after.stream().filter(before::contains))));
  }

  private static String labelled(String label, Stream<String> clauses) {
    String text = sentences(clauses.toList());
    return text.isEmpty() ? "" : label + ": " + text;
  }

  /** Says what the figure of a threshold might be without Orca's delays; may be empty. */
  private String bestCase() {
    return report.thresholds().stream()
        .filter(each -> !new ThresholdLabels(each).bestCase().isEmpty())
        .map(each -> each.description() + " " + new ThresholdLabels(each).bestCase())
        .findFirst()
        .orElse("");
  }

  private List<String> clauses(String bestCase) {
    if (report.info().isSmoke() && isUsable()) {
      return List.of("a smoke run does not judge the speed of the service");
    }
    List<ReportedFault> doubts = doubts();
    List<String> clauses = new ArrayList<>(lateness().stream().toList());
    clauses.addAll(Texts.few(doubts.stream().map(ReportedFault::text).toList()));
    if (waitedForPool()) {
      clauses.add("the times are mostly the wait for the test's own connections");
    }
    if (!report.faults(Fault.DroneApart.class).isEmpty()) {
      clauses.add("the figures mix drones that disagree");
    }
    boolean isUnexplained =
        report.validity() != Validity.AS_PLANNED
            && doubts.stream().allMatch(each -> each.fault() instanceof Fault.Disturbance);
    if (clauses.isEmpty() || isUnexplained) {
      clauses.addFirst(general());
    }
    clauses.add(bestCase);
    return clauses.stream().filter(each -> !each.isEmpty()).toList();
  }

  /** Says how late Orca was, if that or a busy machine has a bearing on the figures. */
  public Optional<String> lateness() {
    boolean matters =
        report.validity() == Validity.LATE
            || report.validity() == Validity.UNDECIDED
            || report.faults().stream()
                .anyMatch(it -> wasLate(it) || it instanceof Fault.Disturbance);
    String frozen =
        report.faults(Fault.DroneFrozen.class).stream()
            .map(
                it ->
                    ", and over 100 ms late for %s of the time"
                        .formatted(Formats.percent(it.share())))
            .collect(Collectors.joining());
    return report.drones().stream()
        .flatMap(drone -> drone.lag(100).stream())
        .max(Duration::compareTo)
        .filter(lag -> lag.toMillis() > 0)
        .filter(_ -> matters && report.faults(Fault.DroneSuspended.class).isEmpty())
        .map(
            lag ->
                "%s was up to %s late%s"
                    .formatted(starved().orElse("Orca"), Formats.time(lag), frozen));
  }

  /** Names the drone of a swarm that was far later than each other one, if there is one. */
  private Optional<String> starved() {
    List<DroneResult> drones =
        report.drones().stream()
            .sorted(Comparator.comparingDouble(Trust::meanLag))
            .toList()
            .reversed();
    return drones.size() > 1
            && meanLag(drones.getFirst())
                > STARVED * Math.max(MIN_LAG_MICROS, meanLag(drones.get(1)))
            && drones.stream().allMatch(it -> longestLag(it) <= longestLag(drones.getFirst()))
        ? Optional.of("drone " + drones.getFirst().name())
        : Optional.empty();
  }

  private static double meanLag(DroneResult drone) {
    return drone.wakeUpLagMicros().mean().orElse(0);
  }

  private static long longestLag(DroneResult drone) {
    return drone.lag(100).map(Duration::toNanos).orElse(0L);
  }

  public static String sentences(List<String> clauses) {
    return clauses.stream()
        .filter(each -> !each.isEmpty())
        .map(each -> Line.sentence(each).text())
        .collect(Collectors.joining(" "));
  }

  private String general() {
    long dropped = report.iterationTotals().dropped().total();
    boolean isDisrupted = report.disruptions().stream().anyMatch(DisruptionResult::hasBegun);
    return switch (report.validity()) {
      case AS_PLANNED -> isUsable() ? onTime(dropped) : "the run cannot judge the service";
      case LATE, UNDECIDED -> "";
      case NOT_AS_PLANNED ->
          dropped == 0
              ? "the load was not the one in the plan"
              : Formats.plural(dropped, "planned iteration")
                  + " did not start"
                  + (isDisrupted ? ", counting any in the excused period" : "");
      case INCOMPLETE -> "data is missing";
      case PARTIAL ->
          sentAllLoad()
              ? "the load ran to its end, but the run was not completed"
              : "the figures cover only part of the planned load";
      case NO_LOAD -> "no load was sent";
    };
  }

  private boolean sentAllLoad() {
    return report.verdict() == Verdict.NOT_COMPLETED
        && report.hasAllData()
        && report.iterationTotals().started() == report.iterationTotals().planned()
        && Period.loadEnd(report).compareTo(report.info().planned()) >= 0;
  }

  /** A load that was as planned can have dropped arrivals only in an excused period. */
  private String onTime(long dropped) {
    return dropped == 0 || report.disruptions().isEmpty()
        ? "Orca generated the whole load on time"
        : "Orca was on time, but dropped %s in an excused period, because too many were running"
            .formatted(Formats.plural(dropped, "arrival"));
  }

  /** Returns the faults that make the figures less exact, apart from the {@link #lateness}. */
  public List<ReportedFault> doubts() {
    ReportedFaults reported = new ReportedFaults(report);
    boolean hasFigureOfMachine =
        !report.faults(Fault.MachineBusy.class).isEmpty()
            || !report.faults(Fault.ThreadsHeld.class).isEmpty();
    return Stream.concat(reported.reasons().stream(), reported.warnings().stream())
        .filter(each -> each.part() == ReportedFault.Part.TRUST)
        .filter(each -> !(each.fault() instanceof Fault.DroneFrozen))
        .filter(each -> !(each.fault() instanceof Fault.DronesTooBusy && hasFigureOfMachine))
        .toList();
  }

  /** Says in a few words why an invalid run has no result. */
  String shortfall() {
    if (sent() < ALL_SENT) {
      return "Orca could send only %s of the load"
          .formatted(Formats.percent(Math.floor(100 * sent()) / 100));
    }
    if (!report.faults(Fault.LoadNotGenerated.class).isEmpty()
        || report.faults(Fault.DronesTooBusy.class).isEmpty()) {
      return "Orca could not send the load as planned";
    }
    return report.thresholds().stream().allMatch(it -> it.state() == ThresholdResult.State.PASSED)
        ? "Orca could not keep up"
        : "Orca's own delays may be why a threshold failed";
  }

  private double sent() {
    IterationTotals totals = report.iterationTotals();
    long due = totals.started() + totals.dropped().total();
    return due == 0 ? 1 : (double) totals.started() / due;
  }

  /** Returns the step after an invalid run. A lower load helps only if some of it was not sent. */
  List<Line> remedy() {
    NextSteps steps = new NextSteps(report.info());
    if (!report.faults(Fault.DroneSuspended.class).isEmpty()) {
      return steps.runAgain(FaultWording.STAY_AWAKE);
    }
    List<Fault.ThreadsHeld> held = report.faults(Fault.ThreadsHeld.class);
    if (!held.isEmpty() && report.faults(Fault.DroneShortage.class).isEmpty()) {
      return steps.freeThreads(held.getFirst());
    }
    List<ReportedFault> limited =
        doubts().stream().filter(each -> each.fault() instanceof Fault.CpuLimited).toList();
    if (!limited.isEmpty() || report.faults().stream().noneMatch(Trust::wasLate)) {
      return NextSteps.firstAdvice(limited.isEmpty() ? doubts() : limited)
          .orElse(NextSteps.SOLVE_IT);
    }
    List<Line> processors =
        starved()
            .map("give %s more free processors, or run the test without that drone"::formatted)
            .map(NextSteps::say)
            .orElseGet(() -> moreProcessors(steps));
    return report.faults(Fault.MachineBusy.class).isEmpty()
        ? Stream.concat(processors.stream(), steps.freeThreadsIfIdle().stream()).toList()
        : processors;
  }

  private List<Line> moreProcessors(NextSteps steps) {
    return report.faults(Fault.LoadNotGenerated.class).isEmpty()
        ? steps.runAgain("give Orca more free processors or more drones, and run the test again")
        : steps.lowerLoad(Math.max(sent(), 0.01) / 2); // half leaves Orca some headroom
  }
}
