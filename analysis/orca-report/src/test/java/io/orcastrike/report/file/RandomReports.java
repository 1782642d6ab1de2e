package io.orcastrike.report.file;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Launch;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Load;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ConnectionResultData;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneLossData;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.FailurePeriodData;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import io.orcastrike.result.internal.SlowStepData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData.SuccessTimes;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates random reports with hostile texts. The same seed gives the same report. */
final class RandomReports {
  private static final List<String> PIECES =
      List.of("a", "B", "<b>", "\"", "\\", "\u0000", "\n", "\u20ac", "\ud83d\ude00", "'", "}", ".");

  private final SplittableRandom random;
  private final int max;

  private RandomReports(long seed, int max) {
    this.random = new SplittableRandom(seed);
    this.max = max;
  }

  static RunReport of(long seed) {
    return new RandomReports(seed, 4)
        .report(Verdict.values()[(int) (seed % Verdict.values().length)], false);
  }

  /** A run that never began to load: nothing was measured. */
  static RunReport neverBegan() {
    return new RandomReports(1, 0).report(Verdict.NO_QUORUM, false);
  }

  /** A very large run. */
  static RunReport big() {
    return new RandomReports(2, 200).report(Verdict.PASSED, true);
  }

  private RunReport report(Verdict verdict, boolean full) {
    List<DroneResult> drones = list(full ? max : random.nextInt(max + 1), this::drone);
    return RunReportData.builder(info(drones.stream().map(DroneResult::name).toList()), verdict)
        .faults(list(() -> any(Fault.class)))
        .validity(max == 0 ? Validity.NO_LOAD : any(Validity.values()))
        .elapsed(Duration.ofNanos(random.nextLong(1L << 52)))
        .iterationTotals(totals())
        .workloadTotals(map(this::totals))
        .rates(
            RatesDataBuilder.builder()
                .seconds(amount())
                .workloadSeconds(map(this::amount))
                .workloadUsers(map(this::amount))
                .plannedPerSecond(OptionalDouble.of(amount()))
                .startedPerSecond(OptionalDouble.of(amount()))
                .workloadArrivals(map(this::amount))
                .workloadScenarios(map(() -> map(this::amount)))
                .build())
        .measured(tree(full ? max : few()))
        .warmUp(tree(few()))
        .thresholds(list(() -> threshold(1)))
        .errors(list(full ? max : few(), this::error))
        .slowest(list(full ? max : few(), this::slow))
        .slowestTraced(list(full ? max : few(), this::slow))
        .connections(
            list(
                () ->
                    new ConnectionResultData(
                        text(),
                        text(),
                        whole(),
                        whole(),
                        whole(),
                        OptionalDouble.of(2.5),
                        list(() -> new Reason(true, text(), whole())))))
        .redirects(
            list(
                () ->
                    new RedirectResult(
                        text(),
                        text(),
                        whole(),
                        whole(),
                        list(() -> new RedirectResult.Destination(text(), whole(), whole())))))
        .checks(list(() -> new CheckResult(text(), text(), whole(), whole(), whole())))
        .counters(map(random::nextLong))
        .distributions(map(() -> new CustomValuesData(random.nextBoolean(), distribution())))
        .drones(drones)
        .losses(list(() -> new DroneLossData(text(), whole(), text())))
        .timeline(list(full ? 3 * max : random.nextInt(max + 1), this::interval))
        .ledgers(list(this::ledger))
        .build();
  }

  private LedgerResult ledger() {
    return LedgerResultDataBuilder.builder()
        .name(text())
        .prefix(text())
        .attempted(whole())
        .acknowledged(whole())
        .found(OptionalLong.of(whole()))
        .lost(Optional.of(writes(OptionalLong.of(whole()))))
        .duplicated(Optional.of(writes(OptionalLong.of(whole()))))
        .unexpected(Optional.of(writes(OptionalLong.empty())))
        .recovered(Optional.of(AffectedWrites.NONE))
        .resent(OptionalLong.of(whole()))
        .unreported(OptionalLong.of(whole()))
        .ignored(OptionalLong.of(whole()))
        .readings(few())
        .failure(text())
        .gap(text())
        .build();
  }

  private AffectedWrites writes(OptionalLong second) {
    return new AffectedWrites(
        whole(),
        list(() -> new AffectedWrites.ExampleWrite(text(), second)),
        list(() -> new AffectedWrites.Period(few(), max + few(), whole())));
  }

  private SlowIteration slow() {
    return SlowIterationDataBuilder.builder()
        .workload(text())
        .scenario(text())
        .number(whole())
        .user(whole())
        .drone(random.nextInt(1_000))
        .beganMicros(micros())
        .tookMicros(micros())
        .outcome(IterationOutcome.values()[random.nextInt(3)])
        .trace(text())
        .steps(
            list(
                () ->
                    new SlowStepData(
                        text(),
                        random.nextBoolean(),
                        IterationOutcome.values()[random.nextInt(3)],
                        micros(),
                        micros())))
        .moreSteps(whole())
        .build();
  }

  private double amount() {
    return random.nextDouble(1e6);
  }

  private long micros() {
    return random.nextLong(1L << 42);
  }

  private RunInfo info(List<String> names) {
    return RunInfoData.builder(text(), text())
        .targets(list(this::text))
        .test(text())
        .lock(list(() -> new LockedFile(text(), "ab".repeat(32))))
        .startedAt(Instant.ofEpochSecond(whole() >> 30, random.nextInt(1_000_000_000)))
        .planned(Duration.ofNanos(random.nextLong(1L << 52)))
        .seed(random.nextLong())
        .settings(SettingValues.USUAL.with(Setting.SCALE, random.nextDouble() * 10).given())
        .parameters(map(this::text))
        .tags(map(this::text))
        .peak(Load.NONE.with(2.5, 3))
        .launch(Launch.by(Launch.Tool.MAVEN).map(_ -> text()))
        .note(text())
        .traceUrl(Optional.of(text()))
        .maxLag(Duration.ofNanos(random.nextLong(1L << 52)))
        .drones(names)
        .orcaVersion(text())
        .javaVersion(text())
        .build();
  }

  private IterationTotals totals() {
    return IterationTotalsBuilder.builder()
        .planned(whole())
        .started(whole())
        .succeeded(whole())
        .failed(whole())
        .interrupted(whole())
        .dropped(new IterationTotals.Dropped(whole(), whole(), whole()))
        .notReached(whole())
        .undelivered(whole())
        .build();
  }

  private Stats tree(int steps) {
    List<Stats> parts = list(steps, () -> node(2));
    return parts.isEmpty()
        ? StatsData.NONE
        : StatsData.run(List.of(StatsData.scenario(text(), parts)));
  }

  private Stats node(int depth) {
    return StatsData.builder(Stats.Kind.values()[random.nextInt(2, 7)], text())
        .succeeded(whole() >> 20)
        .failed(whole() >> 20)
        .timeouts(whole() >> 20)
        .interrupted(whole() >> 20)
        .afterLoad(whole() >> 20)
        .served(random.nextBoolean() ? OptionalLong.of(whole() >> 20) : OptionalLong.empty())
        .timesMicros(distribution())
        .failureTimesMicros(distribution())
        .paused(Duration.ofNanos(micros()))
        .statuses(map(this::micros))
        .sentBytes(micros())
        .receivedBytes(micros())
        .points(list(() -> new Stats.Point(few(), max + few(), micros(), micros(), distribution())))
        .periods(list(() -> new LoadPeriod(PIECES.get(2 + random.nextInt(2)), few(), max + 0.5)))
        .children(list(random.nextInt(depth + 1), () -> node(depth - 1)))
        .build();
  }

  private ThresholdResult threshold(int depth) {
    return ThresholdResultDataBuilder.builder()
        .expression(text())
        .metric(text())
        .limit(text())
        .words(Optional.of(text()))
        .ofIterations(random.nextBoolean())
        .successTimes(maybe(() -> new SuccessTimes(OptionalDouble.of(95))))
        .kind(any(Threshold.Kind.values()))
        .subject(Optional.of(text()))
        .origin(any(ThresholdResult.Origin.values()))
        .comparison(any(Threshold.Comparison.values()))
        .bound(random.nextInt(8) == 0 ? Double.NaN : random.nextDouble() * 1e9)
        .unit(any(Threshold.Unit.values()))
        .state(any(ThresholdResult.State.values()))
        .observed(
            random.nextBoolean() ? OptionalDouble.of(random.nextDouble()) : OptionalDouble.empty())
        .period(
            maybe(
                () ->
                    new FailurePeriodData(
                        time(),
                        maybe(this::time),
                        random.nextDouble(),
                        whole(),
                        random.nextBoolean(),
                        false,
                        List.of(time(), time()))))
        .remark(maybe(() -> any(Remark.class)))
        .scenario(maybe(this::text))
        .step(depth == 0 ? Optional.of(text()) : maybe(this::text))
        .windowStart(maybe(this::time))
        .windowEnd(maybe(this::time))
        .bestCase(random.nextBoolean() ? OptionalDouble.of(amount()) : OptionalDouble.empty())
        .faults(list(this::cause))
        .requests(list(depth * few(), () -> threshold(0)))
        .build();
  }

  /** Returns a fault that a threshold can have, since it holds none itself. */
  private Fault cause() {
    return any(
        any(new Class<?>[] {Fault.StepFailed.class, Fault.CheckFailed.class, Fault.Slowdown.class})
            .asSubclass(Fault.class));
  }

  /** Returns one of the records of a sealed interface. */
  private <T> T any(Class<T> sealed) {
    return sealed.cast(value(sealed));
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType container) {
      Supplier<Object> item = () -> value(container.getActualTypeArguments()[0]);
      return container.getRawType() == List.class ? list(item) : maybe(item);
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isEnum()) {
      return any(raw.getEnumConstants());
    }
    if (raw.isSealed()) {
      return value(any(raw.getPermittedSubclasses()));
    }
    return switch (raw.getSimpleName()) {
      case "String" -> text();
      case "boolean" -> random.nextBoolean();
      case "int" -> few();
      case "long", "Long" -> whole();
      case "double" -> random.nextDouble();
      case "Duration" -> time();
      case "OptionalInt" -> OptionalInt.of(few());
      case "OptionalDouble" -> OptionalDouble.of(random.nextDouble());
      case "OptionalLong" -> OptionalLong.of(whole());
      case "ThresholdResult" -> threshold(0);
      case "AffectedWrites" -> writes(OptionalLong.of(whole()));
      default -> record(raw);
    };
  }

  private Object record(Class<?> type) {
    Object[] values =
        Stream.of(type.getRecordComponents()).map(each -> value(each.getGenericType())).toArray();
    try {
      return type.getConstructors()[0].newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private Duration time() {
    return Duration.ofNanos(micros());
  }

  private <T> Optional<T> maybe(Supplier<T> value) {
    return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }

  private <T> T any(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private ErrorGroup error() {
    ErrorKey key = new ErrorKey(text(), text(), text(), random.nextInt(600), text());
    return new ErrorGroupData(
        key,
        whole(),
        whole(),
        whole(),
        list(this::text),
        text(),
        list(
            () ->
                new ErrorGroup.Variant(
                    text(),
                    text(),
                    whole(),
                    random.nextBoolean(),
                    whole(),
                    whole(),
                    list(this::span))),
        list(this::span),
        list(() -> new ErrorGroup.Example(text(), whole(), whole(), text())));
  }

  private ErrorGroup.Span span() {
    return new ErrorGroup.Span(whole(), whole(), whole());
  }

  private DroneResult drone() {
    return DroneResultDataBuilder.builder()
        .number(random.nextInt(1_000))
        .name(text())
        .process(text())
        .orcaVersion(Optional.of(text()))
        .state(DroneResult.State.values()[random.nextInt(2)])
        .iterationTotals(totals())
        .requests(whole())
        .failedRequests(whole())
        .requestTimesMicros(distribution())
        .lagMicros(distribution())
        .wakeUpLagMicros(distribution())
        .startSkewMicros(OptionalLong.of(random.nextLong(-1_000_000_000, 1_000_000_000)))
        .startSkewBoundMicros(OptionalLong.of(random.nextLong(1_000_000_000)))
        .health(
            Optional.of(
                new DroneHealthData(
                    random.nextInt(9) == 0 ? Double.NaN : random.nextDouble(), 0.25, whole())))
        .setup(map(() -> List.of(text(), text())))
        .results(map(this::text))
        .warnings(list(this::text))
        .build();
  }

  private Interval interval() {
    int from = random.nextInt(1_000_000);
    return IntervalDataBuilder.builder()
        .fromSecond(from)
        .toSecond(from + random.nextInt(100))
        .dueIterations(whole())
        .startedIterations(whole())
        .succeededIterations(whole())
        .failedIterations(whole())
        .droppedIterations(whole())
        .users(whole())
        .iterationTimesMicros(distribution())
        .requestTimesMicros(distribution())
        .failedRequests(whole())
        .succeededRequests(whole())
        .build();
  }

  private Distribution distribution() {
    DistributionBuilder builder = new DistributionBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      builder.record(random.nextLong(1L << (1 + random.nextInt(40))));
    }
    return builder.build();
  }

  private long whole() {
    return random.nextLong(1L << (1 + random.nextInt(62)));
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return text.toString();
  }

  private <T> List<T> list(Supplier<T> item) {
    return list(few(), item);
  }

  private int few() {
    return random.nextInt(1 + Math.min(4, max));
  }

  private static <T> List<T> list(int size, Supplier<T> item) {
    List<T> items = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      items.add(item.get());
    }
    return items;
  }

  private <T> Map<String, T> map(Supplier<T> value) {
    Map<String, T> values = new HashMap<>();
    for (int i = few(); i > 0; i--) {
      values.put(text() + i, value.get());
    }
    return values;
  }
}
