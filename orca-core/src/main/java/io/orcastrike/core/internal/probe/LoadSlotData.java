package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Selector;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.orcastrike.spi.LoadSlot;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * The implementation of {@link LoadSlot}.
 *
 * @param ended how many iterations succeeded or failed
 */
@RecordBuilder
public record LoadSlotData(
    int fromSecond,
    int toSecond,
    long started,
    long ended,
    long users,
    long requests,
    long failed,
    double latency,
    double waited,
    int slowSeconds,
    Map<Selector, Part> parts)
    implements LoadSlot {

  /** A slot keeps only its slowest request names, so that many names take no more memory. */
  public static final int MAX_NAMES = 20;

  /** Seconds that are this many times faster than a slot's slowest are not among its slow ones. */
  private static final double CONTRAST = 3;

  private static Part part(Distribution micros) {
    return new Part(micros.percentile(95).orElse(0) / 1e6, micros.sum() / 1e6);
  }

  private static Part joinParts(Part earlier, Part later) {
    double latency = Math.max(earlier.latency(), later.latency());
    return new Part(
        latency,
        earlier.waited() + later.waited(),
        secondsNear(latency, earlier) + secondsNear(latency, later));
  }

  private static int secondsNear(double latency, Part part) {
    boolean wasFast = part.latency() > 0 && CONTRAST * part.latency() < latency;
    return wasFast ? 0 : part.slowSeconds();
  }

  /** Takes the times of all requests that ended, since one that timed out has waited too. */
  public static LoadSlotData of(
      Interval second, Distribution micros, long triggerMicros, Map<Selector, Distribution> parts) {
    Part all = part(micros);
    Map<Selector, Part> measured = new HashMap<>();
    parts.forEach((part, times) -> measured.put(part, part(times)));
    return LoadSlotDataBuilder.builder()
        .fromSecond(second.fromSecond())
        .toSecond(second.toSecond())
        .started(second.startedIterations())
        .ended(second.succeededIterations() + second.failedIterations())
        .users(second.users())
        .requests(micros.count())
        .failed(second.failedRequests())
        .latency(all.latency())
        .waited(Math.max(0, all.waited() - triggerMicros / 1e6))
        .slowSeconds(all.slowSeconds())
        .parts(withSlowestNames(measured))
        .build();
  }

  /** Returns one slot for this one and the next. */
  public LoadSlotData join(LoadSlotData later) {
    Part all = joinParts(part(Selector.ALL), later.part(Selector.ALL));
    Map<Selector, Part> joined = new HashMap<>(parts);
    joined.putAll(later.parts);
    joined.replaceAll((of, _) -> joinParts(part(of), later.part(of)));
    return LoadSlotDataBuilder.builder(later)
        .fromSecond(fromSecond)
        .started(started + later.started)
        .ended(ended + later.ended)
        .requests(requests + later.requests)
        .failed(failed + later.failed)
        .latency(all.latency())
        .waited(all.waited())
        .slowSeconds(all.slowSeconds())
        .parts(withSlowestNames(joined))
        .build();
  }

  private static Map<Selector, Part> withSlowestNames(Map<Selector, Part> parts) {
    Map<Selector, Part> kept = new HashMap<>(parts);
    parts.entrySet().stream()
        .filter(each -> each.getKey().scope() == Selector.Scope.EACH_REQUEST)
        .sorted(
            Map.Entry.<Selector, Part>comparingByValue(
                    Comparator.comparingDouble(part -> -part.latency()))
                .thenComparing(each -> each.getKey().toString()))
        .skip(MAX_NAMES)
        .forEach(each -> kept.remove(each.getKey()));
    return Map.copyOf(kept);
  }
}
