package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Selector;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashMap;
import java.util.Map;

/**
 * What findings need to know of the load in one or more seconds.
 *
 * @param started how many iterations started
 * @param ended how many iterations succeeded or failed
 * @param users how many users were running at the slot's end
 * @param requests how many requests ended; an iteration without steps counts as one
 * @param failed how many of those requests failed
 * @param latency the requests' p95 in the slot's slowest second, in seconds, so that merging slots
 *     cannot hide a stall
 * @param waited the requests' total time, in seconds
 * @param parts the scenarios and steps with a threshold of their own
 */
@RecordBuilder
public record LoadSlot(
    int fromSecond,
    int toSecond,
    long started,
    long ended,
    long users,
    long requests,
    long failed,
    double latency,
    double waited,
    Map<Selector, Part> parts) {

  /** The latency and the total time of some of the requests, as above. */
  public record Part(double latency, double waited) {
    private static final Part NONE = new Part(0, 0);

    private static Part of(Distribution micros) {
      return new Part(micros.percentile(95).orElse(0) / 1e6, micros.sum() / 1e6);
    }

    private Part join(Part later) {
      return new Part(Math.max(latency, later.latency), waited + later.waited);
    }
  }

  /** Takes the times of all requests that ended, since one that timed out has waited too. */
  static LoadSlot of(Interval second, Distribution micros, Map<Selector, Distribution> parts) {
    Part all = Part.of(micros);
    Map<Selector, Part> measured = new HashMap<>();
    parts.forEach((part, times) -> measured.put(part, Part.of(times)));
    return LoadSlotBuilder.builder()
        .fromSecond(second.fromSecond())
        .toSecond(second.toSecond())
        .started(second.startedIterations())
        .ended(second.succeededIterations() + second.failedIterations())
        .users(second.users())
        .requests(micros.count())
        .failed(second.failedRequests())
        .latency(all.latency)
        .waited(all.waited)
        .parts(measured)
        .build();
  }

  LoadSlot join(LoadSlot later) {
    Map<Selector, Part> joined = new HashMap<>(parts);
    later.parts.forEach((part, times) -> joined.merge(part, times, Part::join));
    return LoadSlotBuilder.builder(later)
        .fromSecond(fromSecond)
        .started(started + later.started)
        .ended(ended + later.ended)
        .requests(requests + later.requests)
        .failed(failed + later.failed)
        .latency(Math.max(latency, later.latency))
        .waited(waited + later.waited)
        .parts(joined)
        .build();
  }

  Part part(Selector of) {
    return of.equals(Selector.ALL) ? new Part(latency, waited) : parts.getOrDefault(of, Part.NONE);
  }

  int seconds() {
    return toSecond - fromSecond;
  }
}
