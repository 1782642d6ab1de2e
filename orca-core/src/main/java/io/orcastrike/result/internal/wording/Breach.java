package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Load;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** A limit that is a reason why a run did not pass. */
public record Breach(RunReport report, ThresholdResult limit) {
  /** What a limit is about. */
  public enum Topic {
    ERRORS("has errors at", "had too many errors"),
    SPEED("is too slow for", "was too slow"),
    DATA("has wrong data at", "had wrong data"),
    /** Such as a throughput, which errors or slow responses can make fail too. */
    OTHER("misses a limit at", "missed a limit");

    private final String always;
    private final String sometimes;

    Topic(String always, String sometimes) {
      this.always = always;
      this.sometimes = sometimes;
    }

    static Topic of(Threshold.Kind kind) {
      return switch (kind) {
        case ERROR_RATE, FAILED_TIME, LOST_CONNECTIONS -> ERRORS;
        case LATENCY, SLOWDOWN, DROPPED -> SPEED;
        case CHECK_RATE, LEDGER, FINAL_CHECK -> DATA;
        default -> OTHER;
      };
    }
  }

  /** Failed limits first, and among them the one that is furthest beyond its bound. */
  public static final Comparator<ThresholdResult> WORST_FIRST =
      Comparator.comparing((ThresholdResult each) -> each.state() == State.PASSED)
          .thenComparing(ThresholdResult::state)
          .thenComparing(each -> Topic.of(each.kind()) == Topic.OTHER)
          .thenComparingDouble(Breach::margin);

  /** Returns the breaches of a run. The first is the one that its first line names. */
  public static List<Breach> all(RunReport report) {
    return ThresholdResults.breaches(report)
        .sorted(WORST_FIRST)
        .map(each -> new Breach(report, each))
        .toList();
  }

  /**
   * Says what went wrong in a failed run, and when: the worst breach, and the worst of another
   * topic.
   */
  static String headline(List<Breach> all) {
    Breach first = all.getFirst();
    Repetitions repetitions = new Repetitions(first.report);
    boolean namesTime = first.failedInPart() && first.leavers().isEmpty();
    Optional<String> second =
        all.stream()
            .filter(
                each ->
                    each.hasFailed()
                        && each.topic() != first.topic()
                        && each.topic() != Topic.OTHER)
            .filter(each -> !repetitions.repeats(each, first))
            .findFirst()
            .map(
                each -> ", and " + each.overallIf(namesTime && !first.isOverall()) + each.clause());
    boolean isBetween = first.blamesNeither() && new Failures(first.report).wereBetweenRequests();
    return first.lead()
        + ": "
        + first.overallIf(namesTime)
        + first.clause()
        + second.orElse(isBetween ? ", but no request failed" : "");
  }

  /** Tells whether it has a period that is shorter than the run. */
  public boolean failedInPart() {
    return period().filter(it -> !it.isWholeRun()).isPresent();
  }

  private String overallIf(boolean isBesidePeriod) {
    return isBesidePeriod && isOverall() ? "overall, " : "";
  }

  /** Tells whether its {@link #clause()} has a figure that names no time of its own. */
  private boolean isOverall() {
    return fault()
        .filter(it -> !(it instanceof Fault.TooSlow))
        .map(it -> !(it instanceof Fault.Hang || it instanceof Fault.Slowdown))
        .orElseGet(new ThresholdLabels(worst())::isOverall);
  }

  /** Tells whether it is about errors that the test could have caused as well as the service. */
  boolean blamesNeither() {
    return hasFailed(Topic.ERRORS)
        && !new Failures(report).pointToService()
        && fault().filter(it -> it instanceof Fault.IterationsFailed || isOfGroup(it)).isPresent();
  }

  private boolean isOfGroup(Fault fault) {
    return fault instanceof Fault.StepFailed it
        && report.measured().step(it.place().step()).kind() == Stats.Kind.GROUP;
  }

  /**
   * Names the thresholds that would replace the defaults that failed. It leaves out a default if a
   * limit of the plan failed on the same topic or fault, since replacing it would not change the
   * verdict.
   */
  static Optional<String> replacements(RunReport report) {
    List<Breach> all = all(report);
    Repetitions repetitions = new Repetitions(report);
    List<Breach> own = all.stream().filter(each -> each.limit.origin() == Origin.PLAN).toList();
    return ThresholdWording.replacements(
        all.stream()
            .filter(each -> each.hasFailed() && each.limit.origin() == Origin.DEFAULT)
            .filter(each -> own.stream().noneMatch(it -> it.hasFailed(each.topic())))
            .filter(each -> own.stream().noneMatch(it -> repetitions.repeats(each, it)))
            .map(Breach::limit)
            .toList());
  }

  /** Only the time of requests is examined for a wait for the test's own connections. */
  private boolean waitedForPool() {
    Stats.Kind judged = ThresholdResults.select(worst(), report.measured()).kind();
    return fault()
            .filter(it -> it instanceof Fault.TooSlow || it instanceof Fault.Slowdown)
            .isPresent()
        && judged != Stats.Kind.GROUP
        && judged != Stats.Kind.ITERATIONS
        && !report.faults(Fault.PoolWait.class).isEmpty();
  }

  /** A bound of 0 has no margin: any excess is the worst, and merely reaching it is the least. */
  private static double margin(ThresholdResult limit) {
    boolean isBeyond =
        limit.state() == State.FAILED && !limit.observed().equals(OptionalDouble.of(limit.bound()));
    return isBeyond ? limit.margin().orElse(Double.NEGATIVE_INFINITY) : 0;
  }

  private String lead() {
    String plan = report.info().plan();
    if (!hasFailed()) {
      return plan + " could not be judged";
    }
    if (new Failures(report).wasUnreachable()) {
      return (report.info().targets().size() > 1 ? "a server of " : "")
          + plan
          + " could not be reached";
    }
    if (fault().orElse(null) instanceof Fault.Hang) {
      return plan + " hung at " + report.info().peak();
    }
    Fault.UsersLeft users = leavers().orElse(null);
    if (users != null) {
      return "%s users of %s left %s"
          .formatted(FaultWording.of(users.left(), users.total()), quote(users.workload()), plan);
    }
    if (waitedForPool()) {
      return "the test of %s has too few connections for %s%s"
          .formatted(
              plan,
              report.info().peak(),
              period().filter(it -> !it.isWholeRun()).map(it -> " " + it.text()).orElse(""));
    }
    boolean wasBusy =
        topic() == Topic.SPEED && !report.faults(Fault.SharedMachineBusy.class).isEmpty();
    return when(wasBusy ? plan + ", on a busy machine," : plan);
  }

  /** Returns the users who abandoned a workload, if it failed on the time that they lost. */
  private Optional<Fault.UsersLeft> leavers() {
    return report.faults(Fault.WorkloadAbandoned.class).stream()
        .filter(any -> hasFailed() && limit.kind() == Threshold.Kind.FAILED_TIME)
        .map(Fault.WorkloadAbandoned::users)
        .filter(users -> limit.subject().equals(Optional.of(users.workload())))
        .findFirst();
  }

  private String when(String plan) {
    Optional<Period> period = period().filter(it -> !it.isWholeRun());
    String sometimes =
        blamesNeither() ? "the run of " + plan + " had failures" : plan + " " + topic().sometimes;
    String always = blamesNeither() ? "at" : topic().always;
    return period
        .flatMap(Period::stall)
        .map(stall -> silence(report, stall))
        .or(() -> period.flatMap(this::outage).map(sometimes::concat))
        .or(() -> period.map(it -> sometimes + " " + it.textWithLoad(report.info().peak())))
        .orElse(plan + " " + always + " " + report.info().peak());
  }

  private Optional<String> outage(Period period) {
    String load = period.load().equals(Load.NONE) ? "" : " at " + period.load();
    return period
        .outage(report)
        .filter(any -> topic() == Topic.ERRORS && !blamesNeither())
        .map(since -> load + ", and no request succeeded after " + Period.clock(since));
  }

  /** Says what a stalled service did. Its other workloads may have got answers. */
  static String silence(RunReport report, Fault.Stall stall) {
    return "%s answered %s for %s, from %s"
        .formatted(
            report.info().plan(),
            report.workloads().size() > 1 ? "no request of " + quote(stall.workload()) : "nothing",
            Formats.time(stall.length()),
            Period.clock(stall.since()));
  }

  /** Says in a few words how much was wrong, such as {@code p95 of "book" was 3.3 s, limit 1 s}. */
  public String clause() {
    ThresholdResult worst = worst();
    if (!hasFailed()) {
      return worst.description()
          + (worst.state() == State.NO_DATA ? " has no data" : " is uncertain");
    }
    return fault().flatMap(this::clause).orElseGet(() -> figure(worst));
  }

  private Optional<String> clause(Fault fault) {
    Stats all = ThresholdResults.requests(worst(), report.measured());
    return Optional.ofNullable(
        switch (fault) {
          case Fault.StepFailed it when blamesNeither() ->
              "%s %s steps %s%s"
                  .formatted(
                      FaultWording.of(it.failed(), it.total()),
                      quote(it.place().step()),
                      howFailed(it, it.failed()),
                      at(it.place()));
          case Fault.StepFailed it
              when worst().faults().size() > 1 || it.place().step().isEmpty() ->
              FaultWording.of(all.failed(), all.count())
                  + " requests "
                  + howFailed(it, all.failed());
          case Fault.StepFailed it ->
              "%s %s requests %s"
                  .formatted(
                      FaultWording.of(it.failed(), it.total()),
                      quote(it.place().step()),
                      howFailed(it, it.failed()));
          case Fault.IterationsFailed it ->
              "%s iterations%s failed%s"
                  .formatted(
                      FaultWording.of(it.failed(), it.total()),
                      it.place().scenario().isEmpty() ? "" : " of " + quote(it.place().scenario()),
                      at(it.place()));
          case Fault.ArrivalsDropped it ->
              FaultWording.of(it.dropped(), it.planned()) + " arrivals could not start";
          case Fault.Hang it when it.isOfWorkload() ->
              "no request of %s succeeded after %s"
                  .formatted(quote(it.workload()), Period.clock(it.since()));
          case Fault.ConnectionsLost it ->
              "%s connections%s were lost"
                  .formatted(FaultWording.of(it.lost(), it.total()), whose(it));
          case Fault.TooSlow it -> null;
          default -> FaultWording.ALONE.sentence(fault).text();
        });
  }

  /** Names the scenario, unless no other has connections. */
  private String whose(Fault.ConnectionsLost lost) {
    return report.connections().stream().allMatch(each -> each.scenario().equals(lost.scenario()))
        ? ""
        : " of " + quote(lost.scenario());
  }

  private String at(Fault.Place place) {
    return new Failures(report).line(place).map(" at "::concat).orElse("");
  }

  /** Says that they failed, and how if most or all failed in the same way. */
  private String howFailed(Fault.StepFailed first, long failed) {
    Stats all = ThresholdResults.requests(worst(), report.measured());
    if (all.timeouts() == all.failed()) {
      return "timed out";
    }
    OptionalInt status = first.cause().map(Fault.Cause::status).orElse(OptionalInt.empty());
    if (status.isEmpty()) {
      return "failed";
    }
    long alike =
        worst().faults().stream()
            .flatMap(
                each -> each instanceof Fault.StepFailed it ? it.cause().stream() : Stream.empty())
            .filter(cause -> cause.status().equals(status))
            .mapToLong(cause -> cause.count().orElse(0))
            .sum();

    String with = " with status " + status.getAsInt();
    return "failed" + (alike == failed ? with : 2 * alike > failed ? ", most" + with : "");
  }

  public static String figure(ThresholdResult worst) {
    if (new ThresholdLabels(worst).mustSucceedOnce()) {
      return "%s was %s, but it must succeed once"
          .formatted(worst.description(), worst.observedText());
    }
    return switch (worst.kind()) {
      case FINAL_CHECK -> "the " + worst.description() + " failed";
      case LEDGER ->
          worst.bound() == 0
              ? "the number of %s was %s".formatted(worst.description(), worst.observedText())
              : "the number of " + new ThresholdLabels(worst).breach();
      case ERROR_RATE, LOST_CONNECTIONS, DROPPED ->
          "the share of " + new ThresholdLabels(worst).breach();
      default -> new ThresholdLabels(worst).breach();
    };
  }

  /** Says all about it without the rest of the answer: its figure, its period and the details. */
  public String inFull() {
    return inFull(limit.explanation());
  }

  String inFull(String explanation) {
    boolean isAtBound =
        worst().observed().equals(OptionalDouble.of(limit.bound()))
            && !new ThresholdLabels(limit).mustSucceedOnce();
    boolean namesTime = failedInPart();
    return (worst().observed().isPresent() ? doubt() : "")
        + (namesTime && new ThresholdLabels(worst()).isOverall() ? "overall, " : "")
        + (worst().observed().isPresent() ? figure(worst()) : clause())
        + (isAtBound ? " (equal to the limit)" : "")
        + period()
            .map(it -> (namesTime ? "; it failed " : ", ") + it.textWithLoad(report.info().peak()))
            .orElse("")
        + (explanation.isEmpty() ? "" : ": " + explanation);
  }

  /** Keeps the figure of a limit that could not be judged from reading as a failure. */
  private String doubt() {
    return switch (limit.state()) {
      case UNDECIDED -> "undecided: ";
      case INCONCLUSIVE -> "inconclusive: ";
      default -> "";
    };
  }

  /** Explains its figure if its {@link #clause()} counts iterations instead; may be empty. */
  public String note() {
    boolean countsRequests =
        limit.kind() == Threshold.Kind.ERROR_RATE
            && !limit.ofIterations()
            && !ThresholdResults.requests(limit, report.measured()).requests().isEmpty();
    return hasFailed() && countsRequests && fault().orElse(null) instanceof Fault.IterationsFailed
        ? limit.observedText() + " is of all requests and failures between them, not of iterations"
        : "";
  }

  /** Returns what neither its figure nor the cause of the run says; may be empty. */
  public String explanation() {
    if (leavers().isPresent() && all(report).getFirst().limit.equals(limit)) {
      return "the time lost to errors includes the planned time after users left";
    }
    boolean isTold =
        limit.state() == State.UNDECIDED
            || limit.bestCase().isPresent()
            || (hasFailed() && limit.kind() == Threshold.Kind.ERROR_RATE)
            || fault()
                .filter(
                    it ->
                        it instanceof Fault.TooSlow
                            || it instanceof Fault.StepFailed
                            || it instanceof Fault.IterationsFailed)
                .isPresent()
            || worst().remark().filter(Remark.FewValues.class::isInstance).isPresent()
            || worst().explanation().equals(clause());
    boolean needsName =
        worst().faults().isEmpty()
            && worst()
                .remark()
                .filter(
                    it ->
                        it instanceof Remark.NotMeasured || it instanceof Remark.HeldUntilUsersLeft)
                .isPresent();
    return isTold ? "" : (needsName ? worst().description() + ": " : "") + worst().explanation();
  }

  /** Tells whether a warning would only repeat this breach. */
  boolean covers(Fault warning) {
    return switch (warning) {
      case Fault.Stall it -> period().flatMap(Period::stall).equals(Optional.of(it));
      case Fault.Slowdown it -> hasFailed(Topic.SPEED);
      case Fault.StepFailed it -> hasFailed(Topic.ERRORS);
      case Fault.IterationsFailed it -> hasFailed(Topic.ERRORS);
      default -> limit.faults().contains(warning);
    };
  }

  /** Returns the names of the requests that broke it. */
  public Stream<String> requests() {
    return requestsOf(limit);
  }

  /** Returns the names of the requests that broke a limit; none unless it failed. */
  public static Stream<String> requestsOf(ThresholdResult limit) {
    if (limit.state() != State.FAILED) {
      return Stream.empty();
    }
    Stream<String> judged =
        ThresholdResults.byRequest(limit)
            .filter(each -> each.state() == State.FAILED)
            .flatMap(each -> each.step().stream());
    Stream<String> failed =
        limit.faults().stream()
            .flatMap(
                each ->
                    each instanceof Fault.StepFailed it
                        ? Stream.of(it.place().step())
                        : Stream.empty());
    return Stream.concat(judged, failed);
  }

  /** Returns the scenarios whose failures outside any named request broke it. */
  public Stream<String> scenariosOutsideRequests() {
    return limit.faults().stream()
        .flatMap(
            each ->
                hasFailed() && each instanceof Fault.IterationsFailed it
                    ? Stream.of(it.place().scenario())
                    : Stream.empty());
  }

  public Topic topic() {
    return Topic.of(limit.kind());
  }

  public Optional<Period> period() {
    return Period.of(report, limit);
  }

  /** Returns the result that decided it: for a limit on each request, that of the worst. */
  public ThresholdResult worst() {
    return ThresholdResults.worst(limit);
  }

  Optional<Fault> fault() {
    return worst().faults().stream().findFirst();
  }

  boolean hasFailed() {
    return limit.state() == State.FAILED;
  }

  boolean hasFailed(Topic topic) {
    return hasFailed() && topic() == topic;
  }
}
