package io.orcastrike.core.internal.probe;

import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.SlowSeconds.Second;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.core.internal.profile.ThreadDump;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Matches handlers to steps. In every dump, a handler has about as many threads as its step has
 * requests under way. Averages would not do: two steps may have the same, and dumps are rarer while
 * the target is busy.
 */
final class Handlers {
  /** Each is compared with the whole load, so a long run has to do with a sample. */
  private static final int MAX_SECONDS = 200;

  private final SlowSeconds seconds;

  /** Slow seconds that have a dump. The arrays of this class have a value for each. */
  private final List<LoadSlot> dumped = new ArrayList<>();

  /** For each of those seconds, the number of threads by handler. */
  private final List<Map<String, Double>> threads = new ArrayList<>();

  Handlers(List<DumpHistory> histories, SlowSeconds seconds) {
    this.seconds = seconds;
    List<Map<String, Double>> averages =
        histories.stream().map(history -> count(history.of(seconds.isSlow()))).toList();
    List<LoadSlot> slots =
        seconds.slow().stream()
            .map(Second::slot)
            .filter(slot -> histories.stream().anyMatch(one -> !one.of(slot::contains).isEmpty()))
            .toList();
    for (int i = 0; i < slots.size(); i += Math.ceilDiv(slots.size(), MAX_SECONDS)) {
      Map<String, Double> sum = new HashMap<>();
      for (int jvm = 0; jvm < histories.size(); jvm++) {
        List<ThreadDump> dumps = histories.get(jvm).of(slots.get(i)::contains);
        // JVMs are dumped at different times, so the others count with their average.
        Map<String, Double> counts = dumps.isEmpty() ? averages.get(jvm) : count(dumps);
        counts.forEach((entry, count) -> sum.merge(entry, count, Double::sum));
      }
      dumped.add(slots.get(i));
      threads.add(sum);
    }
  }

  private static Map<String, Double> count(List<ThreadDump> dumps) {
    Threads all = new Threads();
    all.add(dumps);
    Map<String, Double> counts = new HashMap<>();
    all.by(thread -> thread.site().entry()).forEach((entry, its) -> counts.put(entry, its.count()));
    return counts;
  }

  /** Returns the entries of the handlers that more likely serve a part that failed than another. */
  Set<String> ofFailedParts() {
    List<double[]> failed = seconds.failedParts().map(this::underWay).toList();
    double[] all = underWay(Selector.ALL);
    double[] rest = all.clone();
    for (double[] part : failed) {
      Arrays.setAll(rest, i -> Math.max(0, rest[i] - part[i]));
    }
    List<double[]> others =
        Stream.concat(seconds.passedParts().map(this::underWay), Stream.of(rest)).toList();
    // The requests that dumps do not show may belong to all handlers, or to none of them.
    double seen = threads.stream().flatMap(dump -> dump.values().stream()).reduce(0.0, Double::sum);
    double scale = Math.min(2, Arrays.stream(all).sum() / seen);
    return threads.stream()
        .flatMap(dump -> dump.keySet().stream())
        .distinct()
        .filter(entry -> distance(entry, 1, failed) <= distance(entry, 1, others))
        .filter(entry -> distance(entry, scale, failed) <= distance(entry, scale, others))
        .collect(toSet());
  }

  private double[] underWay(Selector part) {
    return dumped.stream()
        .mapToDouble(at -> seconds.load().stream().mapToDouble(s -> s.underWay(part, at)).sum())
        .toArray();
  }

  /** Returns the least sum of squares. Logarithms keep one crowded dump from deciding. */
  private double distance(String entry, double scale, List<double[]> parts) {
    double least = Double.POSITIVE_INFINITY;
    for (double[] requests : parts) {
      double sum = 0;
      for (int i = 0; i < requests.length; i++) {
        double count = scale * threads.get(i).getOrDefault(entry, 0.0);
        sum += Math.pow(Math.log1p(count) - Math.log1p(requests[i]), 2);
      }
      least = Math.min(least, sum);
    }
    return least;
  }
}
