package io.orcastrike.api;

import io.orcastrike.api.Threshold.Comparison;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Threshold.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all metrics have in common. Its subclasses only choose which methods an author sees. */
abstract sealed class AbstractMetric implements Metric
    permits Metric.OfRequests, Metric.WithMaximum, Metric.WithMinimum, Metric.Recovery {
  final Definition definition;

  /**
   * What a metric measures.
   *
   * @param function what thresholds call it, such as {@code p95} or {@code errorRate}
   * @param name its argument, such as the name of a check
   * @param exempted the names that a metric of each request leaves out
   */
  record Definition(
      Kind kind,
      String function,
      Optional<Statistic> statistic,
      Optional<String> name,
      Selector of,
      List<String> exempted,
      boolean failuresToo) {
    static Definition of(Kind kind, String function) {
      return new Definition(
          kind, function, Optional.empty(), Optional.empty(), Selector.ALL, List.of(), false);
    }

    static Definition of(Kind kind, Statistic statistic) {
      return of(kind, statistic.toString()).with(statistic);
    }

    Definition named(String other) {
      return new Definition(
          kind, function, statistic, Optional.of(other), of, exempted, failuresToo);
    }

    Definition with(Statistic other) {
      return new Definition(kind, function, Optional.of(other), name, of, exempted, failuresToo);
    }

    Definition with(Selector other) {
      return new Definition(kind, function, statistic, name, other, exempted, failuresToo);
    }

    Definition includingFailures() {
      return new Definition(kind, function, statistic, name, of, exempted, !isLongest());
    }

    /** Tells whether it is the longest time, which always includes failures. */
    boolean isLongest() {
      return statistic
          .filter(it -> it == Statistic.Max.MAX || it.equals(new Statistic.Percentile(100)))
          .isPresent();
    }

    Definition except(List<String> names) {
      List<String> all = Stream.concat(exempted.stream(), names.stream()).distinct().toList();
      return new Definition(kind, function, statistic, name, of, all, failuresToo);
    }
  }

  AbstractMetric(Definition definition) {
    this.definition = definition;
  }

  @Override
  public Kind kind() {
    return definition.kind;
  }

  @Override
  public Optional<String> subject() {
    return definition.name.or(definition.of::step);
  }

  Selector selector() {
    return definition.of;
  }

  @Override
  public Optional<Statistic> statistic() {
    return definition.statistic;
  }

  @Override
  public Threshold compare(Comparison comparison, double bound) {
    if (!kind().has(comparison.isMinimum() ? Trait.MINIMUM : Trait.MAXIMUM)) {
      throw new IllegalArgumentException(
          "%s must be compared with %s"
              .formatted(definition.function, comparison.isMinimum() ? "<" : ">"));
    }
    return new Threshold(this, comparison, bound);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof AbstractMetric metric && definition.equals(metric.definition);
  }

  @Override
  public int hashCode() {
    return definition.hashCode();
  }

  @Override
  public String toString() {
    return definition.function
        + definition
            .name
            .map(name -> "(" + name + ")")
            .orElseGet(() -> definition.of.toString(definition.exempted))
        + (definition.failuresToo ? " including failures" : "");
  }
}
