package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.load.SetUpRows;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.EncodedPlan;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.LeaderSettings;
import io.orcastrike.core.internal.protocol.LeaderSettingsBuilder;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.ResultStore;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replays the journal of a run whose leader died, to build a report from the data it received.
 * Nothing is sent, and no scenario, ledger reader or final check is called.
 *
 * <p>Used by one thread at a time.
 */
public final class RunRecovery implements AutoCloseable {
  /** No time passes in a replay. */
  private static final ClockReading NOW = new ClockReading(0, 0);

  private final Path folder;
  private final JournalFile journal;
  private final JournalEntry.RunStarted started;
  private Optional<RunningLoad> load = Optional.empty();

  private RunRecovery(Path folder, JournalFile journal) throws IOException {
    this.folder = folder;
    this.journal = journal;
    if (next() instanceof JournalEntry.RunStarted first) {
      started = first;
    } else {
      throw new EOFException("no run found in the journal: " + folder);
    }
    if (hasResult()) {
      throw new FileAlreadyExistsException(
          result().toString(), null, "nothing to recover: the run already has a result");
    }
    Optional<String> refusal = started.settings().overrides().settings().refusal();
    if (refusal.isPresent()) {
      throw new IOException(refusal.get() + ": " + folder);
    }
  }

  /**
   * A leader can die after it has saved the result, while it waits for other sinks. A reused folder
   * can also hold the result of an earlier run, which is no obstacle.
   */
  private boolean hasResult() throws IOException {
    return Files.isRegularFile(result()) && Codec.runIdOf(result()).equals(started.run());
  }

  private Path result() {
    return folder.resolve("result.json");
  }

  /**
   * Reads the beginning of a run's journal.
   *
   * @throws EOFException if it holds no run
   * @throws FileAlreadyExistsException if the run has a result
   * @throws IOException if it cannot be read, or is in use
   */
  public static RunRecovery of(Path folder) throws IOException {
    JournalFile journal = JournalFile.open(PrivateFolder.in(folder).resolve(JournalFile.NAME));
    try {
      return new RunRecovery(folder, journal);
    } catch (IOException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /** Tells whether a folder has a journal that may hold figures which no result has. */
  static boolean isNeeded(Path folder) {
    try (var _ = of(folder)) {
      return true;
    } catch (NoSuchFileException | EOFException | FileAlreadyExistsException _) {
      return false;
    } catch (IOException _) {
      return true; // another version of Orca may be able to read it
    }
  }

  /** Returns the settings that the run was started with, {@linkplain RunSettings#masked masked}. */
  public RunSettings settings() {
    return started.settings();
  }

  /** Returns the run's plan without its code. Journals before format 35 lack it. */
  public Optional<Plan> plan() {
    return Optional.ofNullable(started.plan()).map(EncodedPlan::decode);
  }

  /**
   * Replays the rest of the journal, and returns the report. Called once.
   *
   * @param test planned with the run's {@link #settings}
   * @param warning for the report
   * @throws IOException if the journal cannot be read, or the run's intervals cannot be written
   * @throws IllegalArgumentException if the run had a workload or scenario that the plan lacks
   */
  public RunReport report(TestLifecycle test, Optional<String> warning, Clock clock)
      throws IOException, InterruptedException {
    test.use(SetUpRows.blank(started.rowCounts()));
    ReportAssembler reports =
        new ReportAssembler(started.run(), test, Instant.EPOCH.plusNanos(clock.wallNanos()));
    warning.ifPresent(text -> reports.warn(Fault.Topic.TEST, text));
    PlanNames names = new PlanNames(test.plan().plan());
    LeaderStateMachine machine = new LeaderStateMachine(leaderSettings(), NOW);
    // A recovery that fails must leave the intervals as it found them.
    Path part = folder.resolve("." + IntervalReader.NAME + ".part");
    try (JournalWriter intervals = JournalWriter.ofRecovery(part)) {
      for (JournalEntry entry = next(); entry != null; entry = next()) {
        if (entry instanceof JournalEntry.LoggedMessage logged) {
          requireSameNames(logged.envelope().message(), names);
          replay(logged.envelope(), machine, test, intervals);
        } else if (entry instanceof JournalEntry.Probed probed) {
          load.ifPresent(running -> running.results().add(probed.batch()));
        } else if (entry instanceof JournalEntry.Disrupted disrupted) {
          load.ifPresent(running -> running.results().add(disrupted.event()));
        }
      }
      load.ifPresent(RunningLoad::end);
      intervals.finish();
      Optional<IOException> failure = intervals.intervalFailure();
      if (failure.isPresent()) {
        throw failure.get();
      }
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(part);
      throw e;
    }
    Files.move(part, folder.resolve(IntervalReader.NAME), StandardCopyOption.ATOMIC_MOVE);
    String reason =
        "recovered from the journal: the leader died, or could not save the whole result";
    reports.ending(StopReason.cutShort(reason));
    if (load.isPresent()) {
      reports.verified(load.get().verify(started.run(), clock, true, () -> true, _ -> {}));
    }
    return reports.build(load);
  }

  /**
   * Hands the recovered {@link #report} to sinks, and waits for them. If they have saved the result
   * beside the journal, the journal is removed.
   */
  public Deliveries deliver(
      RunReport report, List<ResultSink> resultSinks, Optional<ResultStore> store)
      throws IOException, InterruptedException {
    RunSinks sinks = new RunSinks(resultSinks, Optional.of(folder.resolve(IntervalReader.NAME)));
    if (load.isPresent()) {
      sinks.started(report.info());
    }
    Deliveries deliveries = sinks.end(report, store, () -> () -> false).deliveries();
    if (hasResult() && !Files.isSymbolicLink(PrivateFolder.in(folder))) {
      try (RunFolder run = new RunFolder(Optional.of(folder));
          journal) {
        run.removeRecoveryFiles();
      }
    }
    return deliveries;
  }

  private static void requireSameNames(Message message, PlanNames names) {
    if (message instanceof Message.Batch batch && batch.snapshot() != null) {
      for (SeriesStats series : batch.snapshot().series()) {
        names.requireScenario(series.key().workload(), series.key().scenario());
      }
    }
  }

  private void replay(
      Envelope message, LeaderStateMachine machine, TestLifecycle test, JournalWriter intervals) {
    for (Effect effect : machine.restore(message, NOW)) {
      switch (effect) {
        case Effect.Go go -> load = Optional.of(new RunningLoad(go, test, machine, intervals));
        case Effect.Merge merge -> load.ifPresent(running -> running.merge(merge));
        case Effect.Lost lost -> load.ifPresent(running -> running.lose(lost));
        default -> {} // nothing is sent or journaled again
      }
    }
  }

  /** Returns settings for a state machine that only replays, and so needs only the loss policy. */
  private LeaderSettings leaderSettings() {
    return LeaderSettingsBuilder.builder()
        .run(started.run())
        .process("recovery")
        .invitation(settings().invitation(Map.of(), SetUpRows.NONE))
        .losses(settings().losses())
        .timing(ProtocolTiming.IN_PROCESS)
        .channels(new Channels("recovery"))
        .build();
  }

  /** Returns the next entry, or null at the end. */
  private @Nullable JournalEntry next() throws IOException {
    byte[] entry = journal.next();
    if (entry == null) {
      return null;
    }
    try {
      return Codec.decodeEntry(entry);
    } catch (CodecException e) {
      throw e.inFile("journal", PrivateFolder.in(folder));
    }
  }

  @Override
  public void close() throws IOException {
    journal.close();
  }
}
