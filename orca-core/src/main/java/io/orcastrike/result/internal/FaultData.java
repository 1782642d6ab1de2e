package io.orcastrike.result.internal;

import io.orcastrike.result.Fault;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The implementation of {@link Fault}. */
@RecordBuilder
@RecordBuilder.Options(
    addConcreteSettersForOptional = RecordBuilder.ConcreteSettersForOptionalMode.ENABLED,
    prefixEnclosingClassNames = false,
    enableWither = false,
    enableGetters = false,
    useUnmodifiableCollections = true)
public record FaultData(
    Fault.Kind kind,
    Optional<String> workload,
    Optional<String> scenario,
    Optional<String> step,
    Optional<String> subject,
    List<String> names,
    OptionalLong count,
    OptionalLong total,
    OptionalLong part,
    OptionalDouble share,
    Optional<Duration> time,
    Optional<Duration> earlierTime,
    Optional<Duration> since,
    OptionalInt status,
    Optional<String> cause,
    OptionalLong causeCount)
    implements Fault {

  /** Copies the names. An empty text counts as absent. */
  public FaultData {
    workload = workload.filter(text -> !text.isEmpty());
    scenario = scenario.filter(text -> !text.isEmpty());
    step = step.filter(text -> !text.isEmpty());
    subject = subject.filter(text -> !text.isEmpty());
    cause = cause.filter(text -> !text.isEmpty());
    names = List.copyOf(names);
  }

  /** Returns a builder with the kind set. The rest is empty. */
  public static FaultDataBuilder fault(Kind kind) {
    return FaultDataBuilder.builder().kind(kind);
  }

  /** Returns a builder of a fault that happened in some of a number of cases. */
  public static FaultDataBuilder fault(Kind kind, long count, long total) {
    return fault(kind).count(count).total(total);
  }
}
