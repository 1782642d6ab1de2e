package io.orcastrike.probes.internal.diagnosis;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.internal.FindingData;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A candidate for a finding.
 *
 * @param lines the evidence as clauses, the culprit first
 * @param level the value of what it measures in the slow seconds, such as a number of threads
 * @param share of the waiting time that it could account for, 0 to 1
 */
record Suspect(TargetMetric metric, List<String> lines, double level, double share, Blame blame) {
  /** The fields of a {@link Finding}. A text is empty if it is unknown. */
  record Blame(Finding.Kind kind, String resource, Optional<Site> site, String handler) {
    Blame(Finding.Kind kind, String resource) {
      this(kind, resource, Optional.empty(), "");
    }
  }

  /** Creates a suspect of which only the metric is known. */
  Suspect(TargetMetric metric, String text, double level, double share) {
    this(metric, List.of(text), level, share, new Blame(metric.cause(), metric.resource()));
  }

  Suspect with(List<String> otherLines, Blame otherBlame) {
    return new Suspect(metric, otherLines, level, share, otherBlame);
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
    String text = lines.stream().map(each -> each.replaceAll("\\R", " ")).collect(joining("\n"));
    int line = blame.site.map(Site::line).orElse(0);
    return FindingData.builder(text, metric, share)
        .kind(blame.kind)
        .method(blame.site.map(Site::method))
        .line(line > 0 ? OptionalLong.of(line) : OptionalLong.empty())
        .resource(Optional.of(blame.resource).filter(name -> !name.isEmpty()))
        .handler(Optional.of(blame.handler).filter(name -> !name.isEmpty()))
        .build();
  }

  /**
   * Tells whether two suspects probably describe the same thing. They do if two sources report the
   * same kind of metric at levels within a factor of two. They also do if the dumps and the metrics
   * each show a full thread pool, although they name it differently.
   */
  boolean repeats(Suspect other) {
    return lines.equals(other.lines)
        || (blame.kind == Finding.Kind.THREAD_POOL
            && other.blame.kind == blame.kind
            && other.blame.site.isPresent() != blame.site.isPresent())
        || (metric.kind() == other.metric.kind()
            && !metric.source().equals(other.metric.source())
            && Math.min(level, other.level) >= Math.max(level, other.level) / 2);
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
