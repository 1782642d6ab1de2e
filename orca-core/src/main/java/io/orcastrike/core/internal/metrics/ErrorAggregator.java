package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorGroup.Span;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.period.Spans;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Groups of errors over drones and time; at most 100, the rest under "other".
 *
 * <p>Used by one thread at a time.
 */
public final class ErrorAggregator {
  private final Map<ErrorKey, Group> groups = new LinkedHashMap<>();

  /** Kept until more errors arrive, since a threshold on each request asks once for each name. */
  private @Nullable List<ErrorGroup> built;

  private static final class Group {
    private final Map<Long, String> samples = new LinkedHashMap<>();
    private final VariantAggregator variants = new VariantAggregator();
    private List<Span> spans = List.of();
    private List<ErrorGroup.Example> examples = List.of();
    private long count;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    void add(MetricsSnapshot.Failures part, int from, int to) {
      count += part.count();
      first = Math.min(first, from);
      last = Math.max(last, to - 1);
      for (String sample : part.samples()) {
        if (samples.size() < ErrorSamples.MAX_SAMPLES) {
          samples.putIfAbsent(TextShape.of(sample), sample);
        }
      }
      int end = Math.max(to, from + 1); // a snapshot after the load covers no second
      part.variants().forEach(each -> variants.add(each, from, end));
      spans = Spans.plus(spans, new Span(from, end, part.count() - part.warmUp()));
      examples = ErrorSamples.merge(examples, part.examples());
    }

    ErrorGroup build(ErrorKey key) {
      List<ErrorGroup.Variant> listed = variants.variants(count);
      Optional<ErrorGroup.Variant> commonest =
          listed.stream().max(Comparator.comparingLong(it -> Spans.total(it.estimatedSpans())));
      SequencedMap<Long, String> messages = new LinkedHashMap<>(samples);
      commonest
          .map(ErrorGroup.Variant::message)
          .filter(it -> !it.isEmpty())
          .ifPresent(it -> messages.putFirst(TextShape.of(it), it));
      String response = commonest.map(ErrorGroup.Variant::response).orElse("");
      return new ErrorGroupData(
          key,
          count,
          first,
          last,
          List.copyOf(messages.values()),
          response,
          listed,
          spans,
          examples);
    }
  }

  public void add(MetricsSnapshot snapshot) {
    for (MetricsSnapshot.Failures part : snapshot.errors()) {
      built = null;
      boolean isKept =
          groups.size() < MetricLimits.MAX_ERROR_GROUPS || groups.containsKey(part.key());
      MetricsSnapshot.Failures added = isKept ? part : part.asOther();
      groups
          .computeIfAbsent(added.key(), _ -> new Group())
          .add(added, snapshot.from(), snapshot.to());
    }
  }

  /** Returns the groups, most frequent first, then by their first time and by name. */
  public List<ErrorGroup> groups() {
    if (built == null) {
      built = build();
    }
    return built;
  }

  private List<ErrorGroup> build() {
    return groups.entrySet().stream()
        .map(each -> each.getValue().build(each.getKey()))
        .sorted(
            Comparator.comparingLong(ErrorGroup::count)
                .reversed()
                .thenComparing(ErrorGroup::firstAt)
                .thenComparing(each -> each.key().toString()))
        .toList();
  }
}
