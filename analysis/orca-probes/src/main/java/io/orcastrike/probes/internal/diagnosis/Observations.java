package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.CandidateFinding.concat;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Selector;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.DumpRecorder;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.LoadSlot;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the thread dumps and statements of all probes of a run, and diagnoses the run at its end.
 *
 * <p>Safe for use by many threads.
 */
public class Observations implements Analysis {
  private final Map<String, DumpHistory> dumps = new LinkedHashMap<>();
  private final Map<String, DatabaseHistory> databases = new LinkedHashMap<>();

  /** Called by {@link java.util.ServiceLoader}. */
  public Observations() {}

  @Override
  public synchronized Result analyze(Run run) {
    List<DatabaseHistory> watched = List.copyOf(databases.values());
    Diagnosis diagnosis =
        diagnose(
            run.load(),
            run.series(),
            List.copyOf(dumps.values()),
            watched,
            run.failed(),
            run.waits());
    return new Result(
        diagnosis.findings(),
        diagnosis.locations(),
        diagnosis.profiles(),
        Statements.of(watched, run),
        concat(diagnosis.disturbances(), diagnosis.warnings()));
  }

  /**
   * Diagnoses a run. This is a pure function.
   *
   * @param load the slots after warm-up, in order
   * @param series with points as long as the slots; they may include warm-up
   * @param jvms the history of each JVM; one without dumps may still show where threads were pinned
   * @param failed the parts of the load in which a threshold on time or throughput failed, with
   *     their limits
   * @param waits the names of the waits for a message. Only they can be held up by a listener
   */
  static Diagnosis diagnose(
      List<LoadSlot> load,
      List<TargetSeries> series,
      List<DumpHistory> jvms,
      List<DatabaseHistory> databases,
      Map<Selector, Double> failed,
      Set<String> waits) {
    if (series.isEmpty() || load.isEmpty()) {
      return new Diagnosis(List.of(), List.of(), List.of(), List.of(), List.of());
    }
    SlowSeconds seconds = SlowSeconds.of(load, failed);
    List<DumpHistory> dumps =
        new SlowRequests(seconds).waitedForMessages(waits)
            ? jvms
            : jvms.stream().map(DumpHistory::withoutListeners).toList();
    return Diagnosis.of(seconds, series, dumps, databases);
  }

  /** Returns the recorder for the dumps of a JVM. */
  public synchronized DumpRecorder ofJvm(String source, Recorder recorder) {
    DumpHistory history =
        dumps.computeIfAbsent(source, _ -> new DumpHistory(recorder.mask(source), recorder::mask));
    return new DumpRecorder() {
      @Override
      public void dumped(Instant time, ThreadDump dump) {
        double second = recorder.second(time);
        store(
            second < 0 ? () -> history.addBeforeLoad(dump) : () -> history.add((int) second, dump));
      }

      @Override
      public void paused(Instant time, Duration pause) {
        if (recorder.second(time) >= 0) {
          store(() -> history.addPause(pause));
        }
      }

      @Override
      public void pinned(Instant time, Site site, Duration duration) {
        if (recorder.second(time) >= recorder.measuredFrom()) {
          store(() -> history.addPinned(site, duration));
        }
      }
    };
  }

  /** Returns the recorder for the statements and sessions of a database. */
  public synchronized DatabaseRecorder ofDatabase(String source, Recorder recorder) {
    DatabaseHistory history =
        databases.computeIfAbsent(
            source, _ -> new DatabaseHistory(recorder.mask(source), recorder::mask));
    return new DatabaseRecorder() {
      @Override
      public void executed(Instant from, Instant to, Map<String, Usage> statements) {
        Usage all = statements.values().stream().reduce(Usage.NONE, Usage::plus);
        recorder.count(source, Cost.DATABASE_STATEMENTS.id(), from, to, (double) all.calls());
        recorder.count(source, Cost.DATABASE_BLOCKS.id(), from, to, (double) all.blocks());
        double begin = recorder.second(from);
        double end = recorder.second(to);
        // Begin at the same reading as the costs, so that both cover the same time.
        if ((recorder.measuredFrom() == 0 ? end : begin) > recorder.measuredFrom()) {
          store(() -> history.add(begin, end, statements));
        }
      }

      @Override
      public void observed(Instant time, Map<Session, Integer> sessions) {
        for (State state : List.of(State.RUNNING, State.BLOCKED)) {
          int count =
              sessions.entrySet().stream()
                  .filter(each -> each.getKey().state() == state)
                  .mapToInt(Map.Entry::getValue)
                  .sum();
          recorder.set(DatabaseHistory.metric(source, state), time, time, count);
        }
        double second = recorder.second(time);
        if (second >= 0) {
          store(() -> history.add((int) second, sessions));
        }
      }

      @Override
      public void refused(Instant time) {
        recorder.set(Outages.refusing(source), time, time, 1);
      }

      @Override
      public void unanswered(Instant from, Instant to) {
        recorder.set(Outages.silent(source), from, to, 1);
      }

      @Override
      public void sized(Map<String, Long> tables) {
        store(() -> history.setTables(tables));
      }
    };
  }

  private synchronized void store(Runnable change) {
    change.run();
  }
}
