package io.orcastrike.result.internal.wording;

import static io.orcastrike.api.internal.Formats.count;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Puts the results of thresholds into words, as {@link FaultWording} does for faults. */
public final class ThresholdWording {
  private static final int MAX_REQUESTS = 5;
  private static final int SHOWN_IDS = 3;

  private ThresholdWording() {}

  /** Returns the faults of a result in words, or else its remark; empty if it has neither. */
  public static String explanation(ThresholdResult result) {
    return explanation(result, leading(result.faults()));
  }

  /** Explains a result by faults with one cause, which may include those of other thresholds. */
  static String explanation(ThresholdResult result, List<Fault> alike) {
    return result.faults().isEmpty()
        ? join(requests(result), detail(result))
        : join(FaultWording.text(alike), ignoredLag(result));
  }

  /** Returns the faults that have the same cause as the first. */
  static List<Fault> leading(List<Fault> faults) {
    return faults.stream().filter(each -> cause(each).equals(cause(faults.getFirst()))).toList();
  }

  /** Returns a value that is equal for faults which differ only in their place and figures. */
  static List<Object> cause(Fault fault) {
    return switch (fault) {
      case Fault.StepFailed it -> List.of(it.kind(), cause(it.cause()));
      case Fault.IterationsFailed it -> List.of(it.kind(), cause(it.cause()), it.line());
      case Fault.ConnectionsLost it -> List.of(it.kind(), cause(it.cause()), it.protocol());
      case Fault.CheckFailed it -> List.of(it.kind(), it.check());
      default -> List.of(fault.kind());
    };
  }

  private static Optional<List<Object>> cause(Optional<Fault.Cause> cause) {
    return cause.map(it -> List.of(it.status(), it.message()));
  }

  private static String requests(ThresholdResult result) {
    return result.requests().isEmpty()
        ? ""
        : "worst: "
            + FaultWording.quote(result.step().orElse(""))
            + others(result, State.FAILED, "; also failed: ")
            + others(result, State.NO_DATA, "; no data: ");
  }

  private static String others(ThresholdResult result, State state, String prefix) {
    List<String> names =
        result.requests().stream()
            .skip(1)
            .filter(each -> each.state() == state)
            .map(each -> FaultWording.quote(each.step().orElse("")))
            .toList();
    return names.isEmpty() ? "" : prefix + Formats.list(names, ", ", MAX_REQUESTS);
  }

  private static String detail(ThresholdResult result) {
    boolean isLate = result.state() == State.UNDECIDED || result.bestCase().isPresent();
    return join(
        isLate ? bestCase(result) : "",
        result
            .remark()
            .filter(it -> !isLate || it instanceof Remark.RampsJudged)
            .map(it -> remark(result.kind(), result.subject().orElse(""), it))
            .orElse(""));
  }

  /** Returns the best case of a threshold that failed because the run ignores that much lag. */
  private static String ignoredLag(ThresholdResult result) {
    return result.bestCase().isPresent() ? bestCase(result) : "";
  }

  private static String bestCase(ThresholdResult result) {
    String best = new ThresholdLabels(result).bestCase();
    return best.isEmpty()
        ? "the iterations that Orca never started could change this"
        : "it " + best;
  }

  /** Words a remark on a threshold of some kind and subject. */
  public static String remark(Kind kind, String subject, Remark remark) {
    return switch (remark) {
      case Remark.NotMeasured _ ->
          switch (kind) {
            case SLOWDOWN -> "no step succeeded often enough to compare its times";
            case INTERRUPTED -> "no iteration has ended";
            case RECOVERY -> "no request showed in time that the service was back";
            case TARGET -> "no probe recorded this metric";
            case COST ->
                "this cost was not measured; check its name, the probes and any"
                    + " warnings. Some counters appear only with their first event";
            default -> "nothing was measured for this metric";
          };
      case Remark.NoNamedRequest _ -> "no named request was measured";
      case Remark.NamesMerged _ -> "one of the names that were merged could have failed it";
      case Remark.NeverCounted _ -> "never counted";
      case Remark.HeldUntilUsersLeft _ -> "the minimum was met only until the users left";
      case Remark.DataMissing _ ->
          kind == Kind.COST
              ? "it includes the cost of iterations that were not reported"
              : "missing data could change the result";
      case Remark.CostUnknown _ ->
          "this cost is unknown; check any warnings of the probes, and run much"
              + " longer than an iteration, or without a warm-up";
      case Remark.TooClose _ ->
          "it is too close to the limit to tell; run longer, or without a warm-up";
      case Remark.NothingWritten _ -> "nothing was written; call write(...) in a scenario";
      case Remark.NothingAcknowledged _ -> "no write was acknowledged";
      case Remark.NoOwnMark _ ->
          "no user saw their own mark, so the test could not have noticed a leak";
      case Remark.RampsJudged _ ->
          "every window of the load is judged, so leave ramps out with warmUp(...) and until(...)";
      case Remark.UnknownName it -> notRecorded(kind, subject, it);
      case Remark.FewValues it ->
          "with only %s values, %s equals the maximum"
              .formatted(count(it.count()), new Statistic.Percentile(it.percentile()));
      case Remark.AfterLoad it ->
          "%s of %s ended after the load, which a throughput leaves out"
              .formatted(count(it.count()), count(it.total()));
      case Remark.ProbeGap it ->
          "the probe has %s%s"
              .formatted(
                  it.covered() == 0
                      ? "no data"
                      : "data for only %s of %s s"
                          .formatted(count(it.covered()), count(it.seconds())),
                  it.source().map(" from "::concat).orElse(""));
      case Remark.CostGap it ->
          "the probe has data for only " + Formats.percent(it.covered()) + " of the iterations";
      case Remark.WorstSeries it -> "in " + it.name() + " of " + it.source();
      case Remark.Writes it -> writes(it);
      case Remark.Quoted it -> it.message();
      case Remark.LastTrouble it ->
          it.beganEarlier()
              ? "the service was failing before the disruption"
              : DisruptionWording.symptom(it).map("the service was "::concat).orElse("");
      case Remark.RecoveredBetween _ -> "too few requests were sent to tell whether it was in time";
      case Remark.CodeOverran _ -> "the recovery is not proven, since the code ran for too long";
      case Remark.NotBegun _ -> "the disruption did not begin";
    };
  }

  private static String notRecorded(Kind kind, String subject, Remark.UnknownName name) {
    String noun =
        switch (kind) {
          case CHECK_RATE -> "check";
          case SHARE, DISTRIBUTION, COUNTER -> kind.name().toLowerCase(Locale.ROOT);
          default -> "step";
        };
    List<String> others = name.recorded().stream().map(FaultWording::quote).toList();
    String text =
        "%s \"%s\" was not recorded (%1$ss: %s)"
            .formatted(
                noun,
                subject,
                others.isEmpty()
                    ? "none"
                    : String.join(", ", others)
                        + (name.more() > 0 ? " and %s more".formatted(count(name.more())) : ""));
    return kind == Kind.DISTRIBUTION && name.isScenario()
        ? text
            + "; for a scenario's time, write \"scenario\" before its name, and give the limit in"
            + " ms or s"
        : text;
  }

  private static String writes(Remark.Writes found) {
    AffectedWrites writes = found.writes();
    boolean isOne = writes.count() == 1;
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%,d ", writes.count()));
    text.append(
        switch (found.anomaly()) {
          case LOST -> isOne ? "acknowledged write is missing" : "acknowledged writes are missing";
          case DUPLICATED -> (isOne ? "write is" : "writes are") + " stored more than once";
          case UNEXPECTED -> (isOne ? "stored id was" : "stored ids were") + " never written";
        });
    if (!writes.periods().isEmpty()) {
      text.append(isOne ? ", written between " : ", all written between ")
          .append(Formats.clock(writes.periods().getFirst().fromSecond()))
          .append(" and ")
          .append(Formats.clock(writes.periods().getLast().toSecond()));
    }
    String more = writes.count() > SHOWN_IDS ? ", …" : "";
    text.append(writes.ids().stream().limit(SHOWN_IDS).collect(joining(", ", ": ", more)));
    if (found.anomaly() == Anomaly.LOST && found.foundNone()) {
      text.append("; the reader found none of the writes, so check that it ")
          .append(
              found.foundOthers()
                  ? "returns each id exactly as it was written"
                  : "reads where they are stored");
    }
    return text.toString();
  }

  /**
   * Returns the threshold that replaces a default. There is none for a final check, and Orca does
   * not suggest tolerating faulty writes or leaks.
   */
  static Optional<String> replacement(ThresholdResult result) {
    if (result.faults().stream().findFirst().orElse(null) instanceof Fault.Slowdown it
        && !it.place().step().isEmpty()) {
      return Optional.of(
          ".threshold(p95().step(%s).below(…))".formatted(literal(it.place().step())));
    }
    return Optional.of(result)
        .filter(it -> it.kind() != Kind.LEDGER && it.kind() != Kind.FINAL_CHECK)
        .filter(it -> it.kind() != Kind.REDIRECTED) // only stored results have that default
        .filter(it -> !ThresholdResults.isOfLeaks(it))
        .map(it -> source(it, new ThresholdLabels(it).mustSucceedOnce() ? "1" : "…"));
  }

  /** Returns the Java code that adds a threshold in place of a default. */
  private static String source(ThresholdResult result, String bound) {
    String subject = literal(result.subject().orElse(""));
    String function =
        switch (result.kind()) {
          case ERROR_RATE -> "errorRate()";
          case LOST_CONNECTIONS -> "lostConnections()";
          case INTERRUPTED -> "interrupted()";
          case FAILED_TIME -> "failedTime(%s)".formatted(subject);
          case STALLED_TIME -> "stalledTime(%s)".formatted(subject); // only in stored results
          case DROPPED -> "dropped(%s)".formatted(subject);
          case CHECK_RATE -> "checkRate(%s)".formatted(subject);
          default -> "slowdown()";
        };
    return ".threshold(%s%s%s.%s(%s))"
        .formatted(
            function + result.scenario().map(name -> ".scenario(" + literal(name) + ")").orElse(""),
            result.step().map(name -> ".step(" + literal(name) + ")").orElse(""),
            result.ofIterations() ? ".iterations()" : "",
            result.comparison().isMinimum() ? "atLeast" : "atMost",
            bound);
  }

  static String literal(String name) {
    return FaultWording.quote(
        name.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r"));
  }

  private static String join(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
  }
}
