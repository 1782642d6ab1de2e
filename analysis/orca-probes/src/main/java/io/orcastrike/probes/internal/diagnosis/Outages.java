package io.orcastrike.probes.internal.diagnosis;

import io.orcastrike.probes.internal.diagnosis.Link.Outage.Period;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the times in which a database refused connections or did not answer, while requests were
 * slow or failed. The threads only show symptoms then, so no other cause is sought in those
 * seconds.
 */
final class Outages {
  private static final String SILENT = "database_silent";

  /** A pool backs off between its attempts to connect, and then has a backlog. */
  private static final int AFTERMATH_SECONDS = 10;

  /** How far a probe that is itself delayed may be off. */
  private static final int SLACK_SECONDS = 2;

  private final SlowSeconds seconds;
  private final List<CandidateFinding> findings = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** The seconds that were slow, or in which many requests failed. */
  private final BitSet troubled = new BitSet();

  /** The other seconds in which requests ended. */
  private final BitSet calm = new BitSet();

  private final BitSet explained = new BitSet();

  Outages(List<TargetSeries> series, SlowSeconds seconds, boolean namesDatabases) {
    this.seconds = seconds;
    for (LoadSlot slot : seconds.load()) {
      troubled.set(slot.fromSecond(), slot.toSecond(), SlowSeconds.oftenFailed(slot));
      calm.set(slot.fromSecond(), slot.toSecond(), slot.requests() > 0);
    }
    seconds.slow().forEach(it -> troubled.set(it.slot().fromSecond(), it.slot().toSecond()));
    calm.andNot(troubled);
    series.stream()
        .filter(one -> one.metric().cause() == Finding.Kind.DATABASE_OUTAGE)
        .forEach(one -> add(one, namesDatabases ? one.metric().source() : ""));
  }

  /** Returns the series that has a value only while a database refuses connections. */
  static TargetMetric refusing(String source) {
    return new TargetMetric(
            source, "database_refusing", TargetMetric.Kind.NUMBER, "refusing connections")
        .withCause(Finding.Kind.DATABASE_OUTAGE);
  }

  /** Returns the series that has a value only while a database does not answer. */
  static TargetMetric silent(String source) {
    return new TargetMetric(source, SILENT, TargetMetric.Kind.NUMBER, "not answering")
        .withCause(Finding.Kind.DATABASE_OUTAGE);
  }

  private void add(TargetSeries outages, String name) {
    boolean wasSilent = outages.metric().isNamed(SILENT);
    List<Period> all = periods(outages);
    List<Period> periods = all.stream().filter(it -> wasFelt(it, wasSilent)).toList();
    if (wasSilent && periods.size() < all.size()) {
      List<Period> others = all.stream().filter(it -> !periods.contains(it)).toList();
      warnings.add(
          Sentences.outage(new Link.Outage(name, true, others, false))
              + ", so its sessions in that time are missing");
    }
    if (periods.isEmpty()) {
      return;
    }
    BitSet own = new BitSet();
    periods.forEach(it -> own.set(Math.max(0, it.from() - SLACK_SECONDS), endOfAftermath(it)));
    own.and(troubled);
    explained.or(own);
    boolean wereSlow = own.stream().anyMatch(seconds.isSlow());
    findings.add(
        new CandidateFinding(
            outages.metric(),
            List.of(new Link.Outage(name, wasSilent, periods, wereSlow)),
            (double) own.cardinality() / troubled.cardinality(),
            new CandidateFinding.Blame(Finding.Kind.DATABASE_OUTAGE, "")));
  }

  /**
   * Tells whether the requests felt an outage. A refusal is the database's own word. Silence may be
   * a fault of the probe's network alone, so it must have troubled most of its seconds.
   */
  private boolean wasFelt(Period outage, boolean wasSilent) {
    int felt = troubled.get(outage.from(), outage.to() + SLACK_SECONDS).cardinality();
    return felt > (wasSilent ? calm.get(outage.from(), outage.to()).cardinality() : 0);
  }

  private static List<Period> periods(TargetSeries series) {
    List<Period> periods = new ArrayList<>();
    for (TargetSeries.Point point : series.points()) {
      boolean goesOn =
          !periods.isEmpty() && point.fromSecond() < periods.getLast().to() + SLACK_SECONDS;
      periods.add(
          new Period(goesOn ? periods.removeLast().from() : point.fromSecond(), point.toSecond()));
    }
    return periods;
  }

  /** Trouble that never ends has a cause of its own, such as a leak in the handling of errors. */
  private int endOfAftermath(Period outage) {
    int usual = outage.to() + AFTERMATH_SECONDS;
    int calm = troubled.nextClearBit(usual);
    return calm + SLACK_SECONDS < seconds.load().getLast().toSecond() ? calm : usual;
  }

  /** Returns a warning for each database that was silent, but is not blamed for that. */
  List<String> warnings() {
    return warnings;
  }

  /**
   * Returns a finding for each database and kind of outage. Its share is that of the troubled
   * seconds.
   */
  List<CandidateFinding> findings() {
    return findings;
  }

  /** Returns the slow seconds that no outage explains, unless they are too few to tell anything. */
  SlowSeconds rest() {
    List<SlowSeconds.Second> slow =
        seconds.slow().stream().filter(it -> !explained.get(it.slot().fromSecond())).toList();
    boolean areFew = slow.size() < Math.min(seconds.slow().size(), Cutoffs.MIN_SAMPLES);
    return new SlowSeconds(
        seconds.load(), areFew ? List.of() : slow, seconds.fast(), seconds.failed());
  }
}
