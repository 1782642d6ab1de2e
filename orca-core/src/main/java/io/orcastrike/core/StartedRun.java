package io.orcastrike.core;

import io.orcastrike.core.config.RunState;
import io.orcastrike.core.internal.leader.DroneSource;
import io.orcastrike.core.internal.leader.JournalWriter;
import io.orcastrike.core.internal.leader.Leader;
import io.orcastrike.core.internal.leader.PairSide;
import io.orcastrike.core.internal.leader.RunFolder;
import io.orcastrike.core.internal.leader.RunSinks;
import io.orcastrike.core.internal.leader.Termination.Stage;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.probe.RunProbes;
import io.orcastrike.core.internal.system.FullHeap;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultStore;
import io.orcastrike.spi.ResultStore.Pairing;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A run whose leader is in this process, with local drones or a swarm. */
final class StartedRun implements Run {
  private final String id;
  private final FutureTask<RunOutcome> result;

  /** Empty after the run, which an application may keep: the leader holds the test's classes. */
  private volatile Optional<Leader> leader;

  private volatile Optional<Progress> lastProgress = Optional.empty();

  private StartedRun(String id, Leader leading, Callable<RunOutcome> lead) {
    this.id = id;
    this.leader = Optional.of(leading);
    this.result =
        new FutureTask<>(
            () -> {
              try {
                return lead.call();
              } finally {
                lastProgress = leading.progress();
                leader = Optional.empty();
              }
            });
  }

  static Run start(Orca.Builder asked) throws TestNotFoundException {
    List<TestLifecycle> loaded = new ArrayList<>();
    try (TestBundle found = asked.loader.find(asked.test)) {
      try {
        TestLifecycle test = TestLifecycle.loadToRun(found, asked.settings(found), asked.secrets);
        loaded.add(test);
        Optional<Pairing> pairing = asked.results.flatMap(ResultStore::pairing);
        if (pairing.isEmpty()) {
          return create(asked, test, () -> {}).begin();
        }
        Orca.Builder old = OldBuildRun.builder(asked, test, pairing.get());
        loaded.add(TestLifecycle.loadToRun(found, old.settings(found), old.secrets));
        return startPair(create(old, loaded.getLast(), () -> {}), asked, test, pairing.get());
      } catch (IOException e) {
        loaded.forEach(TestLifecycle::discard);
        throw new UncheckedIOException(e);
      } catch (TestNotFoundException | RuntimeException | Error e) {
        loaded.forEach(TestLifecycle::discard);
        throw e;
      }
    }
  }

  /** Returns the new build's run, which stands for the pair. */
  private static Run startPair(
      StartedRun old, Orca.Builder asked, TestLifecycle test, Pairing pairing) throws IOException {
    StartedRun run = create(asked, test, () -> pairing.listener().accept(old.await()));
    PairSide.join(
        old.leader.orElseThrow(), run.leader.orElseThrow(), pairing.parameters().keySet());
    old.begin();
    return run.begin();
  }

  private Run begin() {
    Thread.ofPlatform().name("orca-leader").daemon().start(result);
    return this;
  }

  /** What the leader's thread does between the report and the outcome. */
  private interface BeforeOutcome {
    void run() throws InterruptedException;
  }

  private static StartedRun create(Orca.Builder asked, TestLifecycle test, BeforeOutcome step)
      throws IOException {
    String id = RunIds.at(Instant.EPOCH.plusNanos(asked.clock.wallNanos()));
    Optional<ResultStore> store = asked.results;
    RunFolder folder = new RunFolder(store.map(it -> it.folder(id)));
    boolean isLocal = asked.swarm.isEmpty();
    LocalDrones local = isLocal ? LocalDrones.of(asked, test) : LocalDrones.none();
    JournalWriter log = beginFiles(asked, folder);
    RunSinks sinks = new RunSinks(asked.sinks, log.intervalFile());
    if (folder.path().isEmpty()) {
      log.unlinkIntervals(); // the sinks have opened the file, and a crash now leaves nothing
    }
    Leader leader =
        new Leader(
            id,
            test,
            isLocal
                ? DroneSource.local(local.swarm(), asked.drones)
                : DroneSource.shared(asked.swarm.get(), asked.bundle),
            asked.clock,
            log,
            sinks,
            new RunProbes(
                asked.probes,
                asked.clock,
                test.plan().targetMetrics(),
                test.plan().measuredFrom(),
                test.mask()),
            asked.parameterListener);
    return new StartedRun(id, leader, () -> lead(leader, local, folder, log, sinks, store, step));
  }

  private static JournalWriter beginFiles(Orca.Builder asked, RunFolder folder) throws IOException {
    if (folder.path().isPresent()) {
      return JournalWriter.begin(folder.path().get());
    }
    return RunSinks.needIntervals(asked.sinks)
        ? JournalWriter.temporary(Path.of(System.getProperty("java.io.tmpdir")))
        : new JournalWriter();
  }

  private static RunOutcome lead(
      Leader leader,
      LocalDrones local,
      RunFolder folder,
      JournalWriter log,
      RunSinks sinks,
      Optional<ResultStore> store,
      BeforeOutcome step)
      throws InterruptedException {
    try (folder;
        log) {
      local.start();
      RunReport report = leader.lead();
      step.run();
      RunOutcome outcome = sinks.end(report, store, () -> leader.termination().begin(Stage.SINKS));
      if (!outcome.deliveries().isResultUnsaved()) {
        folder.removeRecoveryFiles();
      }
      return outcome;
    } finally {
      local.close(leader.termination().begin(Stage.DRONES));
    }
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public RunState state() {
    return result.isDone() ? RunState.ENDED : leader.map(Leader::state).orElse(RunState.FINISHING);
  }

  @Override
  public Optional<String> waitingReason() {
    return leader.flatMap(Leader::waitingReason);
  }

  @Override
  public Optional<Progress> progress() {
    return leader.flatMap(Leader::progress).or(() -> lastProgress);
  }

  @Override
  public Optional<RunReport> report() {
    return ended().map(RunOutcome::report);
  }

  @Override
  public Deliveries deliveries() {
    return ended()
        .orElseThrow(() -> new IllegalStateException("the run has not ended"))
        .deliveries();
  }

  private Optional<RunOutcome> ended() {
    return switch (result.state()) {
      case SUCCESS -> Optional.of(result.resultNow());
      case FAILED -> throw failed(result.exceptionNow());
      case RUNNING, CANCELLED -> Optional.empty(); // nobody cancels it
    };
  }

  @Override
  public void stop(String reason) {
    end(StopReason.stopped(reason));
  }

  @Override
  public void abort(String reason) {
    end(StopReason.aborted(reason));
  }

  @Override
  public void terminate(String reason) {
    end(StopReason.terminated(reason));
  }

  private void end(StopReason ending) {
    leader.ifPresent(leading -> leading.end(ending));
  }

  @Override
  public RunOutcome outcome() throws InterruptedException {
    try {
      return result.get();
    } catch (ExecutionException _) {
      throw failed(result.exceptionNow());
    }
  }

  @Override
  public RunReport await() throws InterruptedException {
    return outcome().report();
  }

  @Override
  public Optional<RunReport> await(Duration max) throws InterruptedException {
    try {
      return Optional.of(result.get(max.toNanos(), TimeUnit.NANOSECONDS).report());
    } catch (TimeoutException _) {
      return Optional.empty();
    } catch (ExecutionException _) {
      throw failed(result.exceptionNow());
    }
  }

  private static IllegalStateException failed(Throwable cause) {
    String advice = cause instanceof OutOfMemoryError ? FullHeap.advice() : "";
    return new IllegalStateException("the leader failed: " + cause + advice, cause);
  }
}
