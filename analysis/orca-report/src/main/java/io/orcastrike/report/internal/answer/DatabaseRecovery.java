package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.internal.wording.DisruptionWording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Splits the time of a recovery between a watched database and the service. */
final class DatabaseRecovery {
  /** The probe tries to connect, and then reads the sessions, more often than this. */
  private static final int READING_SECONDS = 2;

  /** A point of a database's outage. */
  private record Down(String source, Point point) {}

  private DatabaseRecovery() {}

  /** Returns a line for each disruption after which a database was back, and then the service. */
  static List<String> lines(RunReport report) {
    List<DisruptionResult> begun =
        report.disruptions().stream().filter(DisruptionResult::hasBegun).toList();
    List<String> lines = new ArrayList<>();
    for (DisruptionResult each : begun) {
      String lead = begun.size() > 1 ? "after \"%s\", ".formatted(each.name()) : "";
      line(each, report.targetSeries()).map(lead::concat).ifPresent(lines::add);
    }
    return lines;
  }

  private static Optional<String> line(DisruptionResult disruption, List<TargetSeries> series) {
    if (disruption.recoveredAt().isEmpty()) {
      return Optional.empty();
    }
    long start = disruption.start().toSeconds();
    long latest = disruption.recoveredAt().get().toSeconds();
    long earliest = start + DisruptionWording.earliestRecovery(disruption).toSeconds();
    List<Down> outages =
        series.stream()
            .filter(DatabaseRecovery::isOutage)
            .flatMap(one -> one.points().stream().map(it -> new Down(one.metric().source(), it)))
            .filter(it -> overlaps(it.point(), start, latest))
            .toList();
    boolean areSeveral = outages.stream().map(Down::source).distinct().count() > 1;
    return outages.stream()
        .max(Comparator.comparingInt(it -> it.point().toSecond()))
        .filter(last -> last.point().toSecond() <= earliest && wasBackAfter(last, series))
        .map(last -> text(areSeveral ? last.source() + " " : "", last.point(), earliest, latest));
  }

  /** An outage also has no more points if the probe has given up, or the run has ended. */
  private static boolean wasBackAfter(Down last, List<TargetSeries> series) {
    int end = last.point().toSecond();
    List<TargetSeries> next =
        series.stream()
            .filter(one -> one.metric().source().equals(last.source()))
            .filter(
                one ->
                    one.points().stream().anyMatch(it -> overlaps(it, end, end + READING_SECONDS)))
            .toList();
    return !next.isEmpty() && next.stream().noneMatch(DatabaseRecovery::isOutage);
  }

  /** In a long run a point has several seconds, and the outage may have ended in any of them. */
  private static String text(String name, Point last, long earliest, long latest) {
    int back = last.toSecond();
    boolean isExact = back - last.fromSecond() == 1;
    String database =
        "the database %swas back %s %s".formatted(name, isExact ? "at" : "by", Formats.clock(back));
    if (latest == back) {
      return database + ", and so was the service";
    } else if (earliest == back) {
      return database + ", and the service by " + Formats.clock(latest);
    }
    return "%s, and the service %s%s later"
        .formatted(
            database,
            isExact && earliest == latest ? "" : "at least ",
            Formats.duration(Duration.ofSeconds(earliest - back)));
  }

  private static boolean isOutage(TargetSeries series) {
    return series.metric().cause() == Finding.Kind.DATABASE_OUTAGE;
  }

  private static boolean overlaps(Point point, long from, long to) {
    return point.fromSecond() < to && point.toSecond() > from;
  }
}
