package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.ProtocolTiming;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.core.internal.probe.RunProbes;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.LeaderSettings;
import io.orcastrike.core.internal.protocol.LeaderSettingsBuilder;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.TeamMember;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Leads one run: announces the test, starts the team, merges and evaluates its results, and
 * reports. One thread carries out the state machine's effects.
 */
public final class Leader {

  private static final Duration TICK = Duration.ofMillis(10);
  private static final long SECOND = 1_000_000_000L;

  /** How much longer than its plan a run may take before it is aborted. */
  private static final long MAX_OVERDUE = 60 * SECOND;

  private final TestLifecycle test;
  private final ReportAssembler reports;
  private final Transport transport;
  private final Clock clock;
  private final ProtocolTiming timing;
  private final JournalWriter log;
  private final Channels channels;
  private final Optional<InlineBundle> bundle;
  private final RunSinks sinks;
  private final RunProbes probes;
  private final LeaderOutbox outbox;
  private final int everyone;
  private final long clockGap;
  private final String process = UUID.randomUUID().toString();
  private final Codec codec = new Codec();
  private final SteeringQueue requests = new SteeringQueue();
  private final ConcurrentLinkedQueue<StopReason> endings = new ConcurrentLinkedQueue<>();
  private @Nullable LeaderStateMachine machine;
  private @Nullable SteeringHandler steering;
  private @Nullable RunResults results;
  private @Nullable IntervalWriter intervals;
  private volatile @Nullable Progress latest;

  /**
   * Whether somebody wants the run to end at once. An abort by the run itself is still verified.
   */
  private volatile boolean skipsVerification;

  private long t0;
  private long progressAt;
  private boolean journalFailed;

  /**
   * Creates the leader of a run.
   *
   * @param bundle the test, if the leader sends it to the drones
   * @param everyone the total number of drones; 0 if unknown
   */
  public Leader(
      TestLifecycle test,
      ReportAssembler reports,
      Swarm swarm,
      Clock clock,
      JournalWriter log,
      Optional<InlineBundle> bundle,
      RunSinks sinks,
      RunProbes probes,
      int everyone) {
    this.test = test;
    this.reports = reports;
    this.transport = swarm.transport();
    this.clock = clock;
    this.timing = swarm.timing();
    this.channels = new Channels(swarm.namespace());
    this.bundle = bundle;
    this.sinks = sinks;
    this.probes = probes;
    this.outbox = new LeaderOutbox(transport, codec);
    this.everyone = everyone;
    this.clockGap = clock.wallNanos() - clock.nanos();
    this.log = log;
  }

  /** Ends the run early. Thread-safe. */
  public void end(StopReason ending) {
    if (ending.interrupts() || ending.verdict() == Verdict.TERMINATED) {
      skipsVerification = true;
    }
    endings.add(ending);
  }

  /** Requests a load change. Thread-safe. */
  public SteeringResponse steer(SteeringCommand command, String by) throws InterruptedException {
    return requests.ask(command, by);
  }

  /** Returns the latest progress. Thread-safe. */
  public Optional<Progress> progress() {
    return Optional.ofNullable(latest);
  }

  /** Leads the run to its end and returns the report. Called once. */
  public RunReport lead() throws InterruptedException {
    try (probes) {
      Optional<String> refusal = sinks.check();
      if (refusal.isPresent()) {
        reports.fail(Verdict.NOT_PREPARED, refusal.get());
      } else {
        Map<String, String> values = test.setUp(() -> !endings.isEmpty());
        probes.start();
        run(test.announce(values, deadline()));
        probes.stop();
        takeFromProbes();
      }
      endRecord();
      requests.close();
      verify();
    } catch (TestLifecycle.SetUpException e) {
      endings.forEach(reports::ending);
      reports.fail(Verdict.NOT_PREPARED, e.getMessage());
    } catch (IOException | RuntimeException e) {
      reports.fail(e);
      releaseDrones();
      skipsVerification = true;
      verify();
    } finally {
      requests.close();
      test.tearDown().ifPresent(reports::warn);
    }
    probes.warnings().forEach(reports::warn);
    sinks.warnings().forEach(reports::warn);
    return sinks.end(reports.build(Optional.ofNullable(results), machine));
  }

  /**
   * Builds a report from the journal of a leader that died. The run is not resumed.
   *
   * @param unsent unacknowledged batches that drones saved
   */
  public RunReport report(RunRecovery recovery, List<Envelope> unsent)
      throws IOException, InterruptedException {
    LeaderStateMachine leader = machine(role(recovery.announce()));
    for (JournalEntry entry = recovery.next(); entry != null; entry = recovery.next()) {
      if (entry instanceof JournalEntry.LoggedMessage logged) {
        take(leader.restore(logged.envelope(), now()));
      } else if (entry instanceof JournalEntry.Steered steered) {
        reports.steered(steered.event());
      } else if (entry instanceof JournalEntry.Probed probed && results != null) {
        results.add(probed.batch());
      }
    }
    for (Envelope left : unsent) {
      take(leader.restore(left, now()));
    }
    String reason = "partial result: the leader died";
    reports.ending(new StopReason(Verdict.NOT_COMPLETED, reason, true));
    endRecord();
    skipsVerification = true;
    verify();
    test.loaded().close();
    return sinks.end(reports.build(Optional.ofNullable(results), leader));
  }

  /** Verifies the ledgers and runs the final checks, if there was any load. */
  private void verify() throws InterruptedException {
    if (results == null || machine == null || !Verifier.isNeeded(test.plan().plan())) {
      return;
    }
    if (!skipsVerification) {
      publish(results, machine, Progress.State.VERIFYING);
    }
    Verifier verifier =
        new Verifier(test, reports.runId(), results.writes(), machine::isContiguous);
    reports.verified(verifier.verify(clock, () -> skipsVerification || !endings.isEmpty()));
    endings.forEach(reports::ending);
  }

  /** Writes the remaining partial intervals. */
  private void endRecord() throws IOException {
    if (results != null && intervals != null) {
      results.aggregation().close();
      intervals.close();
      log.sync();
    }
  }

  private void run(Message.Announcement announce) throws IOException, InterruptedException {
    String run = reports.runId();
    Optional<String> refusal = outbox.refusal(new Envelope(header(run), announce));
    if (refusal.isPresent()) {
      reports.fail(Verdict.USAGE, refusal.get());
      return;
    }
    log.append(reports.opening(announce));
    LeaderStateMachine leader = machine(role(announce));
    try (LeaderInbox inbox =
        new LeaderInbox(
            transport, channels, run, test.plan().plan(), codec, this::now, this::elapsed)) {
      while (leader.state() != LeaderStateMachine.State.OVER) {
        List<Effect> effects = inbox.next(leader, TICK);
        for (StopReason ending = endings.poll(); ending != null; ending = endings.poll()) {
          effects.addAll(order(leader, ending));
        }
        effects.addAll(leader.tick(now()));
        List<Runnable> answers = applyCommand(leader, effects);
        perform(effects);
        answers.forEach(Runnable::run);
        watch(leader);
      }
    }
  }

  private LeaderSettings role(Message.Announcement announce) {
    return LeaderSettingsBuilder.builder()
        .run(reports.runId())
        .process(process)
        .announce(announce)
        .canonical(test.plan().canonical())
        .everyone(everyone)
        .losses(reports.losses())
        .timing(timing.withStartLead(test.plan().startLead()))
        .channels(channels)
        .build();
  }

  /** Applies queued commands. Returns the responses to give after journaling and sending. */
  private List<Runnable> applyCommand(LeaderStateMachine leader, List<Effect> effects) {
    long elapsed = results == null ? -1 : now().wall() - t0;
    return requests.apply(
        Math.max(0, elapsed) / SECOND,
        request -> applyCommand(leader, request, elapsed, effects),
        command -> {
          reports.steered(command);
          log.append(new JournalEntry.Steered(command));
        });
  }

  private SteeringResponse applyCommand(
      LeaderStateMachine leader,
      SteeringQueue.Request request,
      long elapsed,
      List<Effect> effects) {
    return switch (request.command()) {
      case SteeringCommand.Stop stop ->
          reports.isEnding()
              ? SteeringResponse.no("the run is already stopping")
              : end(leader, "stopped by " + request.by(), false, effects);
      case SteeringCommand.Abort abort -> end(leader, "aborted by " + request.by(), true, effects);
      case SteeringCommand.Pause pause -> change(request, elapsed, effects);
      case SteeringCommand.Resume resume -> change(request, elapsed, effects);
      case SteeringCommand.Rate rate -> change(request, elapsed, effects);
    };
  }

  private SteeringResponse change(
      SteeringQueue.Request request, long elapsed, List<Effect> effects) {
    return steering == null
        ? SteeringResponse.no("the run has not started")
        : steering.change(request.command(), elapsed, now(), effects);
  }

  private SteeringResponse end(
      LeaderStateMachine leader, String reason, boolean interrupts, List<Effect> effects) {
    if (leader.state() == LeaderStateMachine.State.RELEASING) {
      return SteeringResponse.no("the run has ended");
    }
    if (interrupts) {
      skipsVerification = true;
    }
    effects.addAll(order(leader, new StopReason(Verdict.NOT_COMPLETED, reason, interrupts)));
    return SteeringResponse.yes(
        interrupts
            ? "aborting: interrupting running iterations"
            : "stopping: waiting for running iterations to finish");
  }

  private LeaderStateMachine machine(LeaderSettings role) {
    LeaderStateMachine leader = new LeaderStateMachine(role, now());
    machine = leader;
    steering = new SteeringHandler(test.plan(), leader);
    return leader;
  }

  private Header header(String run) {
    return new Header(Header.VERSION, run, process, process, 0, clock.wallNanos());
  }

  /** Releases the drones without journaling, after a failure. Ending the load is always safe. */
  private void releaseDrones() {
    LeaderStateMachine leader = machine;
    if (leader != null) {
      outbox.send(leader.order(Message.Order.RELEASE, "the leader failed", now()), false);
    }
  }

  private long deadline() {
    return clock.wallNanos() + timing.quorumWithin().toNanos();
  }

  /**
   * Returns an upper bound on the elapsed load time, since this machine may have been suspended.
   */
  private long elapsed() {
    return results == null ? 0 : Math.max(now().wall(), clock.wallNanos()) - t0;
  }

  private List<Effect> order(LeaderStateMachine leader, StopReason ending) {
    if (leader.state() == LeaderStateMachine.State.RELEASING) {
      return List.of(); // the run has ended
    }
    reports.ending(ending);
    Message.Order order = ending.interrupts() ? Message.Order.ABORT : Message.Order.STOP;
    return leader.order(order, ending.reason(), now());
  }

  /**
   * Journals and merges, syncs to disk, and only then sends. If the journal fails, the run is
   * aborted. The drones' remaining batches are still merged, but not acknowledged.
   */
  private void perform(List<Effect> effects) {
    take(effects);
    if (!journalFailed) {
      try {
        log.sync();
      } catch (IOException e) {
        journalFailed = true;
        endings.add(reports.fail(e));
      }
    }
    outbox.send(effects, journalFailed);
  }

  private void take(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Log entry -> log.append(new JournalEntry.LoggedMessage(entry.envelope()));
        case Effect.Merge merge -> merge(merge.drone(), merge.batch());
        case Effect.Refused refused -> sinks.refused(refused.drone(), refused.reason());
        case Effect.Go go -> go(go);
        case Effect.Lost lost -> lost(lost);
        case Effect.Send unused -> {}
        case Effect.SendBundle unused ->
            bundle.ifPresent(sent -> outbox.send(channels.bundle(reports.runId()), sent));
        case Effect.Over unused -> {}
        case Effect.OfDrone unused -> {}
      }
    }
  }

  private void takeFromProbes() {
    Optional<ProbeBatch> batch = probes.take();
    if (batch.isPresent() && results != null) {
      log.append(new JournalEntry.Probed(batch.get()));
      results.add(batch.get());
    }
  }

  private void go(Effect.Go go) {
    t0 = go.t0();
    List<String> names = go.team().stream().map(TeamMember::name).toList();
    IntervalWriter recorded = new IntervalWriter(log, go.team());
    intervals = recorded;
    results =
        new RunResults(
            Objects.requireNonNull(steering)::plan,
            names,
            reports.maxLag(),
            recorded::unfinished,
            recorded::swarm);
    probes.begin(t0);
    reports.started(go.team(), t0);
    sinks.started(reports.info());
  }

  /** Stops waiting for a lost drone's data. Data that still arrives is merged. */
  private void lost(Effect.Lost lost) {
    reports.lost(lost.loss(), lost.reason());
    if (results != null && intervals != null) {
      intervals.lost(lost.loss().drone());
      results.aggregation().finish(lost.loss().drone());
    }
  }

  private void merge(int drone, Message.Batch batch) {
    if (results == null || intervals == null) {
      return;
    }
    if (batch.snapshot() != null) {
      MetricsSnapshot merged = results.aggregation().add(drone, batch.snapshot(), batch.closes());
      intervals.add(drone, batch, merged);
      results.writes().add(drone, batch.snapshot().writes());
    }
    end(drone, batch.last());
  }

  private void end(int drone, Message.@Nullable FinalReport last) {
    if (last != null && results != null && intervals != null) {
      reports.last(drone, last);
      intervals.finish(drone);
      results.aggregation().finish(drone);
    }
  }

  /**
   * Ends the run if a threshold or timeout requires it, and publishes progress once a second. The
   * first update precedes the load, so that cold code does not disturb it.
   */
  private void watch(LeaderStateMachine leader) {
    RunResults current = results;
    SteeringHandler steered = steering;
    long elapsed = Math.max(0, now().wall() - t0);
    if (current == null || steered == null || leader.state() != LeaderStateMachine.State.RUNNING) {
      return;
    }
    current
        .abortDemanded()
        .ifPresent(
            threshold ->
                endOnce(Verdict.FAILED, "threshold %s ended the run early".formatted(threshold)));
    if (elapsed > steered.durationWithGrace(elapsed).toNanos() + MAX_OVERDUE) {
      // Also applies if an earlier stop had no effect.
      endings.add(new StopReason(Verdict.NOT_COMPLETED, "the run did not end in time", true));
    }
    if (clock.nanos() >= progressAt) {
      progressAt = clock.nanos() + SECOND;
      takeFromProbes();
      boolean loading = elapsed < steered.duration(elapsed).toNanos() && !reports.isEnding();
      publish(current, leader, loading ? Progress.State.RUNNING : Progress.State.FINISHING);
    }
  }

  private void publish(RunResults current, LeaderStateMachine leader, Progress.State state) {
    SteeringHandler steered = Objects.requireNonNull(steering);
    long elapsed = Math.max(0, now().wall() - t0);
    Progress progress =
        current.progress(
            Duration.ofNanos(elapsed),
            steered.duration(elapsed),
            state,
            steered.load(elapsed),
            leader::isHeard,
            reports.lost());
    latest = progress;
    sinks.progressed(progress);
  }

  private void endOnce(Verdict verdict, String reason) {
    if (!reports.isEnding()) {
      endings.add(new StopReason(verdict, reason, true));
    }
  }

  /** Derives wall time from the monotonic clock, so that clock adjustments do not shift the run. */
  private ClockReading now() {
    long nanos = clock.nanos();
    return new ClockReading(nanos, nanos + clockGap);
  }
}
