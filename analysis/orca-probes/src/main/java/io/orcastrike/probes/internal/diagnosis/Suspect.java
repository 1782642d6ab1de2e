package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.internal.FindingData;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A candidate for a finding.
 *
 * @param lines the evidence as clauses, the culprit first
 * @param share of the delayed requests that it accounts for; above 1 if it has more threads
 */
record Suspect(TargetMetric metric, List<String> lines, double share, Blame blame) {
  private static final int MAX_NAMED = 2;

  /** The fields of a {@link Finding}. A text is empty if it is unknown. */
  record Blame(Finding.Kind kind, String resource, Optional<Site> site, String handler) {
    Blame(Finding.Kind kind, String resource) {
      this(kind, resource, Optional.empty(), "");
    }
  }

  /** Creates a suspect of which only the metric is known. */
  Suspect(TargetMetric metric, String text, double share) {
    this(metric, List.of(text), share, new Blame(metric.cause(), metric.resource()));
  }

  Suspect with(List<String> otherLines, Blame otherBlame) {
    return new Suspect(metric, otherLines, share, otherBlame);
  }

  /** Returns a copy with another line at the end. */
  Suspect and(String line) {
    return with(concat(lines, List.of(line)), blame);
  }

  static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /**
   * Returns its finding. Line breaks within a clause are removed, so that a name from the target
   * cannot forge a line.
   */
  Finding finding() {
    List<String> clauses = lines.stream().map(each -> each.replaceAll("\\R", " ")).toList();
    int line = blame.site.map(Site::line).orElse(0);
    return FindingData.builder(clauses.getFirst(), metric, Math.min(1, share))
        .evidence(clauses.subList(1, clauses.size()))
        .kind(blame.kind)
        .method(blame.site.map(Site::method))
        .line(line > 0 ? OptionalLong.of(line) : OptionalLong.empty())
        .resource(Optional.of(blame.resource).filter(name -> !name.isEmpty()))
        .handler(Optional.of(blame.handler).filter(name -> !name.isEmpty()))
        .build();
  }

  /** Returns a copy that also accounts for the requests of another suspect. */
  Suspect plus(Suspect other) {
    return new Suspect(metric, lines, share + other.share, blame);
  }

  /**
   * Returns a copy whose first line names where it happened, if several sources were watched.
   *
   * @param amounts how much of it each source had. Those with half of the largest amount are named
   */
  Suspect on(Map<String, Double> amounts) {
    if (amounts.size() < 2) {
      return this;
    }
    double least = Collections.max(amounts.values()) / 2;
    List<String> names =
        amounts.keySet().stream()
            .filter(source -> amounts.getOrDefault(source, 0.0) >= least)
            .sorted()
            .toList();
    String where =
        names.size() <= MAX_NAMED
            ? String.join(" and ", names)
            : "%s and %s others".formatted(names.getFirst(), names.size() - 1);
    return with(
        concat(List.of(lines.getFirst() + ", on " + where), lines.subList(1, lines.size())), blame);
  }

  /** Returns {@code 2 threads were}, in whole threads. */
  static String threadsWere(double mean) {
    return were(mean, "thread");
  }

  static String were(double mean, String noun) {
    long number = Math.max(1, Math.round(mean));
    return Formats.plural(number, noun)
        + (number == 1 ? " was" : " were")
        + (mean < 0.5 ? " sometimes" : "");
  }
}
