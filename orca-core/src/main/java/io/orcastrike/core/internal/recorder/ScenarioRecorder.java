package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.Redirect;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesKey.Kind;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.metrics.StepOrder;
import io.orcastrike.core.internal.metrics.StepOrder.NestedStep;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records what happens in iterations of a scenario. Times are nanoseconds of the run's clock.
 *
 * <p>Safe for use by many threads.
 */
public final class ScenarioRecorder {
  /** The mean time between two traced iterations. */
  private static final long TRACE_GAP_MICROS = 500_000;

  private static final int KINDS = Kind.values().length;
  private static final int OUTCOMES = IterationOutcome.values().length;

  private final MetricsRecorder recorder;
  private final String workload;
  private final String scenario;
  private final MeasuredPeriod period;
  private final Map<String, OpenTime> openTimes = new ConcurrentHashMap<>();
  private final SlowIterationRecorder slowestUntraced = new SlowIterationRecorder();
  private final SlowIterationRecorder slowestTraced = new SlowIterationRecorder();
  private final AtomicLong nextTraceMicros = new AtomicLong();
  private final LongAccumulator longestMicros = new LongAccumulator(Math::max, -1);
  private volatile boolean hasLooped;
  private final StepOrder order = new StepOrder();

  /** Since the last snapshot. Guarded by this. */
  private @Nullable Unfinished unfinished;

  /** Stands for the iterations and the unnamed requests. */
  private final Step whole = new Step(new NestedStep("", ""));

  private final Step waiting = new Step(new NestedStep("", Stats.WAITING));

  /** By the name of a group, the steps inside it. */
  private final Map<String, Map<String, Step>> steps = new ConcurrentHashMap<>();

  /** By the name of a request, its phases. */
  private final Map<String, Map<String, Step>> phases = new ConcurrentHashMap<>();

  /** A step or phase within its parent, with the series that it has so far. */
  public final class Step {
    private final NestedStep place;
    private final SeriesRecorder[] cells = new SeriesRecorder[KINDS * OUTCOMES * 2];

    private final AtomicLong longestSuccess = new AtomicLong();

    private Step(NestedStep place) {
      this.place = place;
    }

    /** Returns the time of its longest successful call on this drone; 0 if there was none. */
    public long longestSuccess() {
      return longestSuccess.get();
    }

    /** Notes how long a call waited for the target. */
    void ended(IterationOutcome outcome, long took) {
      if (outcome == IterationOutcome.SUCCEEDED && took >= longestSuccess.get()) {
        longestSuccess.accumulateAndGet(Math.max(1, took), Math::max);
      }
    }

    /** Returns the name under which it is recorded. */
    public String name() {
      return place.step();
    }

    @SuppressWarnings("EnumOrdinal") // an index that never leaves this object
    private SeriesRecorder cell(Kind kind, IterationOutcome outcome, boolean warm) {
      int index = 2 * (kind.ordinal() * OUTCOMES + outcome.ordinal()) + (warm ? 1 : 0);
      SeriesRecorder cell = cells[index];
      if (cell == null) {
        // A benign race: both threads get the same cell from the recorder.
        cell =
            recorder.cell(
                new SeriesKey(
                    workload, scenario, kind, place.parent(), place.step(), outcome, warm));
        cells[index] = cell;
      }
      return cell;
    }
  }

  /**
   * One iteration, or one call of a step or phase.
   *
   * @param failure why it failed, if it did
   * @param begin for an arrival and its first request, when the arrival was due
   * @param took without pauses
   */
  public record Call(
      IterationOutcome outcome, @Nullable Throwable failure, long begin, long end, long took) {
    /** Creates a call whose outcome follows from its failure. */
    public Call(@Nullable Throwable failure, long begin, long end, long took) {
      this(Shortage.outcomeOf(failure), failure, begin, end, took);
    }
  }

  ScenarioRecorder(
      MetricsRecorder recorder, String workload, String scenario, MeasuredPeriod period) {
    this.recorder = recorder;
    this.workload = workload;
    this.scenario = scenario;
    this.period = period;
  }

  /**
   * Records an iteration that ended.
   *
   * @param delayNanos the part of its time by which it started late
   */
  public void ended(Call call, boolean warm, long delayNanos) {
    whole.ended(call.outcome, call.took - delayNanos);
    long paused = call.end - call.begin - call.took;
    record(whole.cell(Kind.ITERATION, call.outcome, warm), call, paused, timeout(call));
    if (call.outcome == IterationOutcome.SUCCEEDED) {
      longestMicros.accumulate((call.end - call.begin - delayNanos) / 1_000);
    }
  }

  /** Counts an iteration as {@linkplain Unfinished#stuck stuck}, besides its end. */
  public void stuck() {
    add(new Unfinished(workload, scenario, 1, 0, 0, 0, 0));
  }

  /**
   * Counts an iteration as {@linkplain Unfinished#interrupted cut off}, besides its end.
   *
   * @param lapNanos the time since it last called {@code isActive()}, or else since its start
   * @param isLooping whether it had called {@code isActive()}
   * @param hasAnswer whether it had waited for a streamed answer
   */
  public void interrupted(long lapNanos, boolean isLooping, boolean hasAnswer) {
    add(
        new Unfinished(
            workload, scenario, 0, 1, lapNanos / 1_000, isLooping ? 1 : 0, hasAnswer ? 1 : 0));
  }

  private synchronized void add(Unfinished more) {
    unfinished = unfinished == null ? more : unfinished.plus(more);
  }

  /** Records how long an iteration waited for the in-flight limit. */
  public void waited(long dueNanos, long endNanos, long waitedNanos) {
    recordPhase(waiting, new Call(null, dueNanos, endNanos, waitedNanos));
  }

  /**
   * Returns the step of a name.
   *
   * @param group null outside of any
   * @param previous the step that the iteration began last, if any
   */
  public Step step(@Nullable Step group, String given, @Nullable Step previous) {
    String parent = group == null ? "" : group.name();
    String name = recorder.name(given);
    Step known = steps.getOrDefault(parent, Map.of()).get(name);
    if (known != null) {
      return known;
    }
    NestedStep place = recorder.stepNames().step(0, parent, name);
    return children(steps, place)
        .computeIfAbsent(
            place.step(),
            _ -> {
              order.add(place, previous == null ? null : previous.place);
              return new Step(place);
            });
  }

  /** Returns a phase of the request of that name. */
  public Step phase(String request, String phase) {
    String parent = recorder.name(request);
    String name = recorder.name(phase);
    Step known = phases.getOrDefault(parent, Map.of()).get(name);
    if (known != null) {
      return known;
    }
    NestedStep place = recorder.stepNames().phase(0, parent, name);
    // Only names within the limits are keys, so that the maps stay bounded.
    boolean isAsGiven = place.equals(new NestedStep(parent, SeriesKey.nameOfPhase(parent, name)));
    return children(phases, place)
        .computeIfAbsent(
            isAsGiven ? name : place.step(),
            _ -> {
              order.addLast(place);
              return new Step(place);
            });
  }

  private static Map<String, Step> children(Map<String, Map<String, Step>> all, NestedStep place) {
    return all.computeIfAbsent(place.parent(), _ -> new ConcurrentHashMap<>());
  }

  /** Returns the step that stands for whole iterations, as long as none has begun a step. */
  public Optional<Step> withoutSteps() {
    return steps.isEmpty() ? Optional.of(whole) : Optional.empty();
  }

  /** Tells whether a call of a step belongs to the warm-up. */
  public boolean isWarmUp(Call call) {
    return !period.judges(call.begin, call.end);
  }

  /**
   * Records a request.
   *
   * @param step null for an iteration without steps
   * @param reported by its client
   * @return the reply as it was recorded
   */
  public Reply recordRequest(@Nullable Step step, Call call, Reply reported) {
    Reply reply = recorder.reply(reported, call.failure);
    record(
        (step == null ? whole : step).cell(Kind.REQUEST, call.outcome, isWarmUp(call)),
        call,
        0,
        reply);
    Redirect to = reported.redirect();
    if (to != null
        && step != null
        && call.outcome == IterationOutcome.SUCCEEDED
        && !isWarmUp(call)) {
      recorder.redirect(scenario, step.name(), to);
    }
    return reply;
  }

  /** Records a request without a name or a time, for an iteration or a group; returns its reply. */
  public Reply recordUntimed(Call call, boolean warm) {
    Reply reply = timeout(call);
    whole
        .cell(Kind.UNTIMED, call.outcome, warm)
        .record(recorder.second(call.end), 0, 0, period.ended(call.end), reply);
    return reply;
  }

  /** Records a step around others. */
  public void recordGroup(Step step, Call call) {
    record(step.cell(Kind.GROUP, call.outcome, isWarmUp(call)), call, 0, timeout(call));
  }

  /** Records a phase. */
  public void recordPhase(Step phase, Call call) {
    record(phase.cell(Kind.PHASE, call.outcome, isWarmUp(call)), call, 0, timeout(call));
  }

  private void record(SeriesRecorder cell, Call call, long pausedNanos, Reply reply) {
    cell.record(
        recorder.second(call.end),
        call.took / 1_000,
        pausedNanos / 1_000,
        period.ended(call.end),
        reply);
  }

  /** Only requests have a status and sizes, but anything can time out. */
  private static Reply timeout(Call call) {
    return call.failure == null
        ? Reply.NONE
        : new Reply("", 0, 0, ErrorReader.isTimeout(call.failure));
  }

  List<MetricsSnapshot.LongestSuccess> cutLongest() {
    long micros = longestMicros.getThenReset();
    return micros < 0
        ? List.of()
        : List.of(new MetricsSnapshot.LongestSuccess(workload, scenario, micros));
  }

  /** Notes that an iteration has called {@code isActive()} again. */
  public void completedLap() {
    if (!hasLooped) { // all users share this field, so they should only read it
      hasLooped = true;
    }
  }

  /** Returns the scenario's name if a loop has completed a lap; otherwise nothing. */
  List<String> looped() {
    return hasLooped ? List.of(scenario) : List.of();
  }

  synchronized List<Unfinished> cutUnfinished() {
    List<Unfinished> cut = unfinished == null ? List.of() : List.of(unfinished);
    unfinished = null;
    return cut;
  }

  List<MetricsSnapshot.Journey> cutJourney() {
    List<NestedStep> places = order.cut();
    return places.isEmpty()
        ? List.of()
        : List.of(new MetricsSnapshot.Journey(workload, scenario, places));
  }

  List<SlowIteration> cutSlowest() {
    return Stream.concat(slowestUntraced.cut().stream(), slowestTraced.cut().stream()).toList();
  }

  /**
   * Counts a check.
   *
   * @param withRequest whether a failure belongs to a request that fails too
   */
  public void check(String name, long nowNanos, boolean passed, boolean withRequest) {
    recorder.check(scenario, name, nowNanos, passed, withRequest);
  }

  /** Counts what happened to a socket or stream. */
  public void connection(IterationEvent.Connection event, List<String> tokens) {
    recorder.connection(scenario, event, tokens);
  }

  /** Returns the timer of the scenario's connections of a protocol. */
  public OpenTime openTime(String protocol) {
    return openTimes.computeIfAbsent(recorder.protocol(protocol), _ -> new OpenTime(period));
  }

  List<MetricsSnapshot.Connections> cutOpenTimes(long now) {
    return openTimes.entrySet().stream()
        .map(
            each ->
                MetricsSnapshot.Connections.open(
                    scenario, each.getKey(), each.getValue().cutMicros(now)))
        .toList();
  }

  /**
   * Tells whether to trace an iteration: the first to ask after a gap of 0.25 to 0.75 s. The gap is
   * random, since a fixed one would always pick the same rows or paths of a regular load.
   */
  public boolean claimTrace(long now) {
    long micros = recorder.micros(now);
    long next = nextTraceMicros.get();
    return micros >= next
        && nextTraceMicros.compareAndSet(
            next,
            micros + TRACE_GAP_MICROS / 2 + ThreadLocalRandom.current().nextLong(TRACE_GAP_MICROS));
  }

  /**
   * Keeps what an iteration did, if it is among the slowest. Traced iterations compete only with
   * each other, since few of the slowest are traced.
   *
   * @param trace the trace id, or an empty string
   */
  public void keepIfSlow(long number, long user, Call call, String trace, StepRecorder itsSteps) {
    SlowIterationRecorder slowest = trace.isEmpty() ? slowestUntraced : slowestTraced;
    if (!slowest.admits(call.took / 1_000)) {
      return;
    }
    SlowestSteps.RecordedSteps recorded = itsSteps.recorded(call, recorder::name);
    slowest.add( // the leader knows the drone's index
        SlowIterationDataBuilder.builder()
            .workload(workload)
            .scenario(scenario)
            .number(number)
            .user(user)
            .beganMicros(recorder.micros(call.begin))
            .tookMicros(Math.max(0, call.took / 1_000))
            .outcome(call.outcome)
            .trace(trace)
            .steps(recorded.steps())
            .moreSteps(recorded.more())
            .build());
  }

  /** Tells whether there is an {@link ExchangeLog}, which the next two methods need. */
  public boolean logsExchanges() {
    return recorder.exchanges().isOn();
  }

  /** Gives the log what the calling thread has sent or received for an iteration. */
  public void logExchange(
      long number, long now, boolean isInStep, Supplier<String> text, List<String> tokens) {
    recorder
        .exchanges()
        .add(new ExchangeLog.Source(workload, scenario, number), now, isInStep, text, tokens);
  }

  /**
   * Tells the log that a step has ended. A group is no further failure if a request in it failed.
   */
  public void logEnd(long number, OpenStep openStep, Call call, List<String> tokens) {
    boolean hasFailed = call.outcome == IterationOutcome.FAILED && openStep.innerFailure() == null;
    recorder
        .exchanges()
        .ended(
            new ExchangeLog.Source(workload, scenario, number),
            openStep.step().name(),
            call.begin + openStep.delay(),
            hasFailed ? call.failure : null,
            tokens);
  }

  /** Tells the log of an error outside any step. */
  public void logFailure(long number, Throwable failure, List<String> tokens) {
    recorder
        .exchanges()
        .failed(new ExchangeLog.Source(workload, scenario, number), failure, tokens);
  }

  /**
   * Records an error of a step, or of the iteration if the step is null.
   *
   * @param trace the trace id, or an empty string
   * @param number of the iteration
   * @param user that ran it
   * @param clock the run's, in nanoseconds
   */
  public void error(
      @Nullable Step step,
      Throwable error,
      boolean isWarmUp,
      String trace,
      long number,
      long user,
      List<String> tokens,
      LongSupplier clock) {
    ErrorGroup.Example iteration = new ErrorGroup.Example(workload, number, user, trace);
    String name = step == null ? "" : step.name();
    recorder.errors().add(scenario, name, error, isWarmUp, iteration, tokens, clock);
  }
}
