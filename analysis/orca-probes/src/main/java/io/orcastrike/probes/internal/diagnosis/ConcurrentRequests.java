package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.api.Selector;
import io.orcastrike.spi.LoadSlot;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Estimates how many requests were in flight in each second. A slot has the time of the requests
 * that ended in it, so that time is spread back to when its slow requests began.
 */
final class ConcurrentRequests {
  /** By the first second of each slot. */
  private final NavigableMap<Integer, Double> requests = new TreeMap<>();

  ConcurrentRequests(List<LoadSlot> load, List<Selector> parts) {
    for (int last = 0; last < load.size(); last++) {
      for (Selector part : parts) {
        spread(load.get(last).part(part), load.subList(0, last + 1));
      }
    }
  }

  /** The requests are taken to have begun evenly, so that their number rose in a straight line. */
  private void spread(LoadSlot.Part ended, List<LoadSlot> soFar) {
    LoadSlot last = soFar.getLast();
    double began = last.fromSecond() - ended.latency();
    double level = ended.waited() / (last.seconds() + ended.latency() / 2);
    requests.merge(last.fromSecond(), level, Double::sum);
    for (int at = soFar.size() - 2; at >= 0 && soFar.get(at).toSecond() > began; at--) {
      LoadSlot slot = soFar.get(at);
      double from = Math.max(began, slot.fromSecond());
      double inMiddle = level * ((from + slot.toSecond()) / 2 - began) / ended.latency();
      double covered = (slot.toSecond() - from) / slot.seconds();
      requests.merge(slot.fromSecond(), inMiddle * covered, Double::sum);
    }
  }

  double at(int second) {
    Map.Entry<Integer, Double> slot = requests.floorEntry(second);
    return slot == null ? 0 : slot.getValue();
  }
}
