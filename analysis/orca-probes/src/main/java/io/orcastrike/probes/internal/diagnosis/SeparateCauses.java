package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;

import io.orcastrike.api.Selector;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.FindingDataBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Diagnoses the waits that a listener held up apart from the other requests that broke a limit. Any
 * number of messages can queue for a listener, so in one account they would drown out a slow page.
 *
 * @param waits the names of the waits for a message
 */
record SeparateCauses(
    List<TargetSeries> series,
    List<DumpHistory> jvms,
    List<DatabaseHistory> databases,
    Set<String> waits) {

  /**
   * Returns the listener, followed by the causes of the other requests. It is empty unless both
   * kinds of request failed, and a listener is the main cause for the waits.
   *
   * @param together the diagnosis of all those requests
   */
  Optional<Diagnosis> of(SlowSeconds all, Diagnosis together) {
    Map<Selector, Double> failedWaits = new LinkedHashMap<>();
    Map<Selector, Double> failedOthers = new LinkedHashMap<>();
    all.failedRequests()
        .forEach(
            (part, limit) ->
                (waits.contains(part.step().orElseThrow()) ? failedWaits : failedOthers)
                    .put(part, limit));
    if (failedWaits.isEmpty() || failedOthers.isEmpty()) {
      return Optional.empty();
    }
    SlowSeconds late = SlowSeconds.of(all.load(), failedWaits).withThreadless(waits);
    SlowSeconds slow = SlowSeconds.of(all.load(), failedOthers).withThreadless(waits);
    if (!late.waitedForMessages(waits)) {
      return Optional.empty();
    }
    Diagnosis ofWaits =
        Diagnosis.of(
            late, series, jvms.stream().map(DumpHistory::withOnlyListeners).toList(), databases);
    Optional<Finding> listener =
        ofWaits.findings().stream()
            .filter(SeparateCauses::isOfRequests)
            .findFirst()
            .filter(it -> it.metric().equals(ThreadDump.Pool.metric(it.metric().source())));
    if (listener.isEmpty()) {
      return Optional.empty();
    }
    Diagnosis ofOthers =
        Diagnosis.of(
            slow, series, jvms.stream().map(DumpHistory::withoutListeners).toList(), databases);
    return Optional.of(
        new Diagnosis(
            findings(labeled(listener.get(), late), ofOthers.findings(), slow),
            sum(concat(ofWaits.locations(), ofOthers.locations())),
            together.profiles(),
            ofOthers.warnings().stream().map(each -> labeled(each, slow)).toList(),
            together.disturbances()));
  }

  private static List<Finding> findings(Finding listener, List<Finding> others, SlowSeconds slow) {
    List<Finding> all = new ArrayList<>();
    for (Finding each : others) {
      FindingData data = isOfRequests(each) ? labeled(each, slow) : FindingData.copyOf(each);
      // Only the first finding that uses a database lists its statements.
      all.add(
          listener.statements().isEmpty()
              ? data
              : FindingDataBuilder.builder(data).statements(List.of()).build());
    }
    all.add((int) all.stream().filter(it -> it.kind() == Finding.Kind.DEADLOCK).count(), listener);
    return all;
  }

  /** Deadlocks and other programs are reported for the whole run. */
  private static boolean isOfRequests(Finding finding) {
    return finding.kind() != Finding.Kind.DEADLOCK && finding.kind() != Finding.Kind.CPU_CONTENTION;
  }

  private static FindingData labeled(Finding finding, SlowSeconds seconds) {
    return FindingDataBuilder.builder(FindingData.copyOf(finding))
        .culprit(label(seconds) + finding.culprit())
        .build();
  }

  private static Fault labeled(Fault warning, SlowSeconds seconds) {
    return warning instanceof Fault.CauseUnknown unknown
        ? new Fault.CauseUnknown(label(seconds) + unknown.reason())
        : warning;
  }

  private static String label(SlowSeconds seconds) {
    List<String> names =
        seconds.failedParts().stream()
            .map(part -> '"' + part.step().orElseThrow() + '"')
            .distinct()
            .toList();
    return "for %s, ".formatted(SlowSeconds.anyOf(names).replaceAll("\\R", " "));
  }

  /** Adds up the rows for one place, and keeps the requests that were not seen at the end. */
  private static List<RequestLocation> sum(List<RequestLocation> rows) {
    Map<String, Double> requests = new LinkedHashMap<>();
    rows.reversed().forEach(row -> requests.merge(row.place(), row.requests(), Double::sum));
    return requests.entrySet().stream()
        .map(each -> new RequestLocation(each.getKey(), each.getValue()))
        .toList()
        .reversed();
  }
}
