package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.internal.Formats.count;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.Fault;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Notice;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.ThresholdWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Puts the results of thresholds into words, as {@link FaultWording} does for faults. */
public record ThresholdWording(Measurements run) {
  private static final int MAX_THRESHOLDS = 3;
  private static final int MAX_REQUESTS = 5;
  private static final int MAX_NAMES = 20;
  private static final int SHOWN_IDS = 3;

  /** Returns a result with its explanation, and with the load at which it first failed. */
  ThresholdResult explained(Judgement judgement) {
    ThresholdResult result = judgement.result();
    String explanation =
        hasCause(result)
            ? new FaultWording(run).text(Notices.leading(result.faults()))
            : join(requests(result), detail(judgement));
    List<ThresholdResult> requests = new ArrayList<>();
    for (ThresholdResult each : result.requests()) { // the remark is about the first
      requests.add(withLoad(each).explanation(requests.isEmpty() ? detail(judgement) : "").build());
    }
    return withLoad(result).explanation(explanation).requests(requests).build();
  }

  private ThresholdResultDataBuilder withLoad(ThresholdResult result) {
    ThresholdResultDataBuilder builder = ThresholdResultData.toBuilder(result);
    result
        .firstFailedAt()
        .map(Duration::toSeconds)
        .ifPresent(second -> builder.loadAtBreach(run.loadAt(second)));
    return builder;
  }

  /** Tells whether its faults say more than its own figure. */
  private static boolean hasCause(ThresholdResult result) {
    return result.faults().stream().anyMatch(each -> each.kind() != Fault.Kind.TOO_SLOW);
  }

  /** Words thresholds that did not pass because of the same faults, or one without any. */
  Notice reason(List<ThresholdResult> broken, List<Fault> faults) {
    List<ThresholdResult> failed =
        broken.stream().filter(each -> each.state() == State.FAILED).toList();
    List<ThresholdResult> own =
        failed.stream().filter(each -> each.origin() == Origin.PLAN).toList();
    List<ThresholdResult> told =
        own.isEmpty() ? List.of((failed.isEmpty() ? broken : failed).getFirst()) : own;
    String state =
        told.getFirst().state() == State.NO_DATA
            ? "has no data"
            : Formats.words(told.getFirst().state()).toLowerCase(Locale.ROOT);
    String outcome =
        "threshold%s %s: %s"
            .formatted(
                told.size() == 1 ? "" : "s",
                state,
                FaultWording.list(
                    told.stream().map(ThresholdWording::describe).toList(), ", ", MAX_THRESHOLDS));
    ThresholdResult finest =
        Collections.max(told, Comparator.comparingInt(each -> each.requests().size()));
    String details = hasCause(finest) ? requests(finest) : finest.explanation();
    String subject = told.getFirst().expression();
    return faults.isEmpty()
        ? new Notice(Notice.Kind.THRESHOLD, subject, outcome, details)
        : new Notice(
            Notice.Kind.THRESHOLD,
            subject,
            new FaultWording(run).text(faults),
            join(outcome, details),
            new FaultWording(run).notice(faults.getFirst()).advice(),
            faults);
  }

  /** Words a default that is only a warning, and optionally how to make it fail the run. */
  Notice warning(Threshold threshold, ThresholdResult result, List<Fault> faults, boolean advises) {
    return new Notice(
        Notice.Kind.DEFAULT_THRESHOLD,
        result.expression(),
        new FaultWording(run).text(faults),
        describe(result),
        advises ? Optional.of(advice(threshold)) : Optional.empty(),
        faults);
  }

  static Notice omitted(List<String> thresholds) {
    return Notice.of(
        Notice.Kind.OMITTED_THRESHOLDS,
        "only part of the plan ran, so Orca left out %s: %s"
            .formatted(
                Formats.plural(thresholds.size(), "threshold"), String.join(", ", thresholds)));
  }

  /** Returns a value and its limit, such as {@code errorRate was 66% (default limit 5%)}. */
  private static String describe(ThresholdResult result) {
    StringBuilder text = new StringBuilder(result.metric());
    ThresholdWords words = new ThresholdWords(result);
    if (result.observed().isPresent()) {
      text.append(" was ").append(result.observedText());
      if (result.windowEnd().isPresent()) {
        text.append(" in the window from ")
            .append(Formats.clock(result.windowStart().orElseThrow().toSeconds()));
        text.append(" to ").append(Formats.clock(result.windowEnd().get().toSeconds()));
      } else if (result.kind() == Kind.FAILED_TIME) {
        text.append(" of the users' time");
      } else if (result.kind() == Kind.SLOWDOWN) {
        text.append(", counting shorter times as ")
            .append(TimeCounts.FLOOR_MICROS / 1_000)
            .append(" ms");
      }
      if (words.mustSucceedOnce()) {
        return text + " (by default, it must succeed at least once)";
      }
      if (result.observed().getAsDouble() == result.bound()
          && result.state() != State.INCONCLUSIVE) {
        text.append(", equal to the limit");
      }
    }
    return "%s (%s)".formatted(text, words.fullLimit());
  }

  private static String requests(ThresholdResult result) {
    return result.requests().isEmpty()
        ? ""
        : "worst: "
            + FaultWording.quote(result.step().orElseThrow())
            + others(result, State.FAILED, "; also failed: ")
            + others(result, State.NO_DATA, "; no data: ");
  }

  private static String others(ThresholdResult result, State state, String prefix) {
    List<String> names =
        result.requests().stream()
            .skip(1)
            .filter(each -> each.state() == state)
            .map(each -> FaultWording.quote(each.step().orElseThrow()))
            .toList();
    return names.isEmpty() ? "" : prefix + FaultWording.list(names, ", ", MAX_REQUESTS);
  }

  private String detail(Judgement judgement) {
    ThresholdResult result = judgement.result();
    boolean isTotal = Set.of(Kind.THROUGHPUT, Kind.COUNT, Kind.COUNTER).contains(result.kind());
    boolean hasRamps =
        run.plan().schedules().stream()
            .filter(each -> run.periods().seconds(each) > 0)
            .anyMatch(
                each ->
                    Math.abs(
                            run.periods().meanTarget(each) - each.targetAt(LoadPeriods.start(each)))
                        > 1e-6);
    String ramps =
        isTotal
                && hasRamps
                && result.comparison().isMinimum()
                && result.windowEnd().isPresent()
                && result.state() != State.PASSED
            ? "every window of the load is judged, so leave ramps out with warmUp(...) and"
                + " until(...)"
            : "";
    return join(
        result.state() == State.UNDECIDED
            ? undecided(result)
            : remark(result.kind(), judgement.remark()),
        ramps);
  }

  private static String undecided(ThresholdResult result) {
    if (result.comparison().passes(result.observed().orElseThrow(), result.bound())) {
      return FaultWording.TOO_BUSY + ", and the iterations that it never started could change this";
    }
    String best =
        result.bestCase().isPresent()
            ? "be " + result.text(result.bestCase().getAsDouble())
            : "pass";

    return "it might %s without Orca's own %s"
        .formatted(best, result.kind() == Kind.DROPPED ? "delays and limits" : "delays");
  }

  /** Says so if a metric refers to a name that was not recorded, and lists those that were. */
  public static Optional<String> unknownName(Metric metric, RecordedNames names) {
    return names.unknown(metric).map(remark -> remark(metric.kind(), remark));
  }

  private static String remark(Kind kind, Remark remark) {
    return switch (remark) {
      case Remark.Plain plain -> plain(kind, plain);
      case Remark.UnknownName it -> notRecorded(it);
      case Remark.FewValues it ->
          "with only %s values, %s equals the maximum".formatted(count(it.count()), it.statistic());
      case Remark.Slowest it ->
          "\"%s\" had the highest p95, %s".formatted(it.request(), Formats.time(it.p95()));
      case Remark.AfterLoad it ->
          "%s of %s ended after the load, which a throughput leaves out"
              .formatted(count(it.count()), count(it.total()));
      case Remark.ProbeGap it ->
          "the probe has data for only %s of %s s"
              .formatted(count(it.covered()), count(it.seconds()));
      case Remark.CostGap it ->
          "the probe has data for only " + Formats.percent(it.covered()) + " of the iterations";
      case Remark.WorstSeries it -> "in " + it.metric().name() + " of " + it.metric().source();
      case Remark.Writes it -> writes(it.anomaly(), it.writes(), it.ledger());
      case Remark.Quoted it -> it.message();
    };
  }

  private static String plain(Kind kind, Remark.Plain remark) {
    return switch (remark) {
      case NONE -> "";
      case NOT_MEASURED ->
          switch (kind) {
            case SLOWDOWN -> "no step succeeded often enough to compare its times";
            case INTERRUPTED -> "no iteration has ended";
            case TARGET -> "no probe recorded this metric";
            case COST ->
                "this cost was not measured; check its name, the probes and any"
                    + " warnings. Some counters appear only with their first event";
            default -> "nothing was measured for this metric";
          };
      case NO_NAMED_REQUEST -> "no named request was measured";
      case NEVER_COUNTED -> "never counted";
      case DATA_MISSING ->
          kind == Kind.COST
              ? "it includes the cost of iterations that were not reported"
              : "missing data could change the result";
      case COST_UNKNOWN ->
          "this cost is unknown; check any warnings of the probes, and run much"
              + " longer than an iteration, or without a warm-up";
      case TOO_CLOSE -> "it is too close to the limit to tell; run longer, or without a warm-up";
      case NOTHING_WRITTEN -> "nothing was written; call write(...) in a scenario";
      case NOTHING_ACKNOWLEDGED -> "no write was acknowledged";
    };
  }

  private static String notRecorded(Remark.UnknownName name) {
    Kind kind = name.metric().kind();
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
                name.metric().subject().orElseThrow(),
                others.isEmpty() ? "none" : FaultWording.list(others, ", ", MAX_NAMES));
    return kind == Kind.DISTRIBUTION && name.isScenario()
        ? text
            + "; for a scenario's time, write \"scenario\" before its name, and give the limit in"
            + " ms or s"
        : text;
  }

  private static String writes(Anomaly anomaly, AffectedWrites writes, LedgerResult found) {
    boolean isOne = writes.count() == 1;
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%,d ", writes.count()));
    text.append(
        switch (anomaly) {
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
    if (anomaly == Anomaly.LOST && found.found().orElseThrow() == 0) {
      text.append("; the reader found none of the writes, so check that it ")
          .append(
              found.ignored().orElseThrow() == 0
                      && found.unexpected().stream().allMatch(ids -> ids.count() == 0)
                  ? "reads where they are stored"
                  : "returns each id exactly as it was written");
    }
    return text.toString();
  }

  /** Says why a default is only a warning, and gives the line that would fail the run. */
  private String advice(Threshold threshold) {
    Metric metric = threshold.metric();
    Selector of = Inspection.selector(metric);
    String function =
        switch (metric.kind()) {
          case ERROR_RATE -> "errorRate()";
          case LOST_CONNECTIONS -> "lostConnections()";
          case FAILED_TIME -> "failedTime(%s)".formatted(literal(metric.subject().orElseThrow()));
          default -> "slowdown()";
        };
    String line =
        ".threshold(%s%s%s.atMost(%s))"
            .formatted(
                function + of.scenario().map(name -> ".scenario(" + literal(name) + ")").orElse(""),
                of.step().map(name -> ".step(" + literal(name) + ")").orElse(""),
                of.scope() == Selector.Scope.ITERATIONS ? ".iterations()" : "",
                Formats.exact(threshold.bound()));
    boolean isOnTime = metric.kind() == Kind.SLOWDOWN;
    boolean hasUsers =
        !Selection.workloads(run.plan(), of).stream().allMatch(Schedule::hasArrivals);
    boolean hasWindows =
        run.plan().plan().thresholds().stream()
            .anyMatch(each -> each.metric().kind() == Kind.LATENCY && each.over().isPresent());
    return isOnTime && hasUsers && !hasWindows
        ? "a percentile can miss this, since waiting users make few calls. To fail such a"
            + " run, add .over(ofSeconds(10)) to the percentile, or add "
            + line
        : "that is only a warning, since the plan has its own limit on %s. To fail such a run, add %s"
            .formatted(isOnTime ? "time" : "errors", line);
  }

  private static String literal(String name) {
    return FaultWording.quote(
        name.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r"));
  }

  private static String join(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
  }
}
