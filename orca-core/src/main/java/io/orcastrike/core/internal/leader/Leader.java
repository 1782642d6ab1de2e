package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.config.RunState;
import io.orcastrike.core.internal.leader.Termination.Stage;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.core.internal.probe.RunProbes;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Demand;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.LeaderSettings;
import io.orcastrike.core.internal.protocol.LeaderSettingsBuilder;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads one run: reserves drones, sets the test up, starts the team, merges and verifies its
 * results, tears the test down, releases the drones, and reports. One thread carries out the state
 * machine's effects.
 */
public final class Leader {
  private static final Logger LOG = LoggerFactory.getLogger(Leader.class);

  /** The shortest wait for a message. */
  static final Duration TICK = Duration.ofMillis(10);

  private static final long SECOND = 1_000_000_000L;

  private final String runId;
  private final TestLifecycle test;
  private final DroneSource drones;
  private final Clock clock;
  private final JournalWriter log;
  private final RunSinks sinks;
  private final RunProbes probes;
  private final Consumer<Set<String>> parameterListener;
  private final ReportAssembler reports;
  private final Termination termination;
  private final RunControl control;
  private final Channels channels;
  private final LeaderOutbox outbox;
  private final long clockGap;
  private final String process = UUID.randomUUID().toString();
  private final LatestProgress latest = new LatestProgress();

  /** The state machine's effects that have not been performed yet, in order. */
  private final Queue<Effect> pending = new ArrayDeque<>();

  /** The messages that wait until the journal is synced. */
  private final List<Effect.Send> unsent = new ArrayList<>();

  private volatile Optional<PairSide> pair = Optional.empty();
  private volatile Runnable waker = () -> {};
  private volatile RunState state = RunState.WAITING_FOR_DRONES;
  private volatile Optional<String> waitingReason = Optional.empty();

  /** Empty until the team has confirmed the start, which it may never do. */
  private Optional<RunningLoad> load = Optional.empty();

  private Optional<Disruptor> disruptor = Optional.empty();

  private long progressAt;
  private boolean hasBegunJournal;
  private boolean isTornDown;

  /**
   * Creates the leader of a run.
   *
   * @param parameterListener is told before the load which parameters the test has asked for
   */
  public Leader(
      String runId,
      TestLifecycle test,
      DroneSource drones,
      Clock clock,
      JournalWriter log,
      RunSinks sinks,
      RunProbes probes,
      Consumer<Set<String>> parameterListener) {
    this.runId = runId;
    this.test = test;
    this.drones = drones;
    this.clock = clock;
    this.log = log;
    this.sinks = sinks;
    this.probes = probes;
    this.parameterListener = parameterListener;
    this.reports = new ReportAssembler(runId, test, Instant.EPOCH.plusNanos(clock.wallNanos()));
    this.termination = new Termination(clock);
    this.control = new RunControl(reports, termination);
    this.channels = new Channels(drones.swarm().namespace());
    this.outbox = new LeaderOutbox(drones.swarm().transport());
    this.clockGap = clock.wallNanos() - clock.nanos();
  }

  /** Makes the run one of a pair. Called before {@link #lead}. */
  void pairAs(PairSide side) {
    pair = Optional.of(side);
  }

  /** Ends the run early. Thread-safe. */
  public void end(StopReason ending) {
    control.end(ending);
    waker.run();
    pair.ifPresent(side -> side.forward(ending));
  }

  /** Returns the time limits that apply if the run is terminated. */
  public Termination termination() {
    return termination;
  }

  /** Returns what the run is doing. Thread-safe. */
  public RunState state() {
    return state;
  }

  /** Returns why the run waits for drones, if it does. Thread-safe. */
  public Optional<String> waitingReason() {
    return state.compareTo(RunState.RUNNING) < 0
        ? waitingReason.map(test.mask())
        : Optional.empty();
  }

  /** Returns the latest progress. Thread-safe. */
  public Optional<Progress> progress() {
    return latest.read(waker);
  }

  /**
   * Leads the run to its end and returns the report, which the caller hands to the sinks. Called
   * once.
   */
  public RunReport lead() throws InterruptedException {
    try (probes) {
      Optional<String> refusal = sinks.check(control::hasEnding);
      Message.Invitation invitation = test.settings().invitation(Map.of(), test.rows());
      if (refusal.isPresent()) {
        reports.fail(StopReason.notPrepared(refusal.get()));
      } else if (fits(invitation)) {
        run(new LeaderStateMachine(leaderSettings(invitation), now()));
      }
    } catch (RuntimeException e) {
      reports.fail(e);
    } finally {
      state = RunState.FINISHING;
      latest.end();
      endPairedLoad(
          reports.earlyEnd().or(() -> Optional.of(StopReason.crashed("the leader failed"))));
      if (!isTornDown) {
        test.discard();
      }
    }
    log.finish();
    log.intervalFailure().ifPresent(sinks::missIntervals);
    log.warnings().forEach(text -> reports.warn(Fault.Topic.RUN, text));
    load.flatMap(RunningLoad::lagWarning).ifPresent(text -> reports.warn(Fault.Topic.RUN, text));
    probes.warnings().forEach(text -> reports.warn(Fault.Topic.PROBE, text));
    probes.faults().forEach(reports::warn);
    return reports.build(load);
  }

  /** Tells whether an invitation can be sent, and fails the run if not. */
  private boolean fits(Message.Invitation invitation) {
    Header header = new Header(Header.VERSION, runId, process, process, 0, clock.wallNanos());
    Optional<String> refusal = outbox.refusal(new Envelope(header, invitation));
    refusal.map(StopReason::wrongSettings).ifPresent(reports::fail);
    return refusal.isEmpty();
  }

  /** Announces the run, and drives the state machine until the drones are released. */
  private void run(LeaderStateMachine machine) throws InterruptedException {
    try (LeaderInbox inbox =
        new LeaderInbox(
            drones.swarm().transport(),
            channels,
            runId,
            test.plan().plan(),
            this::now,
            this::maxElapsed)) {
      waker = inbox::wake;
      try {
        generateLoad(machine, inbox);
        endPairedLoad(reports.earlyEnd().or(() -> machine.failure().map(StopReason::cutShort)));
        DroneKeeper keeper = keep(machine, inbox);
        try (keeper) {
          if (pair.isPresent()) {
            pair.get().awaitOtherLoad(termination.begin(Stage.DRONES));
          }
          finish();
          tearDown();
        }
      } catch (RuntimeException e) {
        reports.fail(e);
        endPairedLoad(reports.earlyEnd());
        // Not journaled, since ending the load is always safe.
        machine.release(now()).forEach(outbox::send);
        verify(() -> true);
        return;
      } finally {
        tearDown();
      }
      perform(machine, machine.release(now()));
      syncAndSend(machine);
      while (machine.state() != LeaderStateMachine.State.OVER) {
        turn(machine, inbox);
      }
    } catch (IOException e) { // from subscribing, so nothing has been announced
      reports.unreachable(e);
    }
  }

  private DroneKeeper keep(LeaderStateMachine machine, LeaderInbox inbox) {
    return new DroneKeeper(machine, inbox, this::now, all -> all.forEach(this::performOrDefer));
  }

  private void performOrDefer(Effect effect) {
    switch (effect) {
      case Effect.Send send -> outbox.send(send);
      case Effect.Waiting waiting -> sinks.waiting(runId, waiting.reason());
      default -> pending.add(effect);
    }
  }

  /** Sets the test up and starts the probes. Returns the invitation, unless the run has failed. */
  private Optional<Message.Invitation> setUp(LeaderStateMachine machine, LeaderInbox inbox)
      throws InterruptedException {
    DroneKeeper keeper = keep(machine, inbox);
    try (keeper) {
      Message.Invitation invitation = test.setUp(control::hasEnding);
      test.plan().tooFewRows().forEach(LOG::warn);
      probes.start(control::hasEnding);
      probes.warnings().forEach(text -> LOG.warn("{}", text)); // while a restart is still cheap
      probes.faults().forEach(it -> LOG.warn("{}", FaultWording.ALONE.sentence(it).inFull()));
      return Optional.of(invitation).filter(this::fits);
    } catch (TestLifecycle.SetUpException e) {
      control.reportEndings();
      reports.fail(StopReason.notPrepared(e.getMessage()));
      if (reports.isEnding()) { // the stop request is then the reason
        reports.warn(Fault.Topic.TEST, e.getMessage());
      }
      return Optional.empty();
    }
  }

  private void tearDown() throws InterruptedException {
    if (!isTornDown) {
      isTornDown = true;
      state = RunState.FINISHING;
      probes.close();
      awaitDisruption();
      test.awaitSetUp(control.beginWait(Stage.SET_UP))
          .ifPresent(text -> reports.warn(Fault.Topic.TEST, text));
      test.tearDown(control.beginWait(Stage.TEAR_DOWN))
          .ifPresent(text -> reports.warn(Fault.Topic.TEST, text));
    }
  }

  /** Drives the state machine until the load has ended, or will never start. */
  private void generateLoad(LeaderStateMachine machine, LeaderInbox inbox)
      throws InterruptedException {
    pair.ifPresent(_ -> machine.holdStart());
    while (!machine.hasEnded()) {
      turn(machine, inbox);
      pair.ifPresent(side -> keepInStep(side, machine));
      if (machine.state() == LeaderStateMachine.State.SETTING_UP) {
        Optional<Message.Invitation> invitation = setUp(machine, inbox);
        if (invitation.isEmpty()) {
          perform(machine, machine.order(Message.Order.ABORT, "setUp failed", now()));
        } else if (control.hasEnding()) {
          perform(machine, control.apply(machine, now()));
        } else {
          perform(machine, machine.prepare(leaderSettings(invitation.get()), now()));
        }
      }
    }
    if (latest.isOutdated()) {
      publish(load.orElseThrow().progressOfLoad(runId, now(), reports.isEnding()));
    }
    if (load.isEmpty()) {
      if (reports.isEnding()) {
        machine.stillPreparing().ifPresent(text -> reports.warn(Fault.Topic.DRONE, text));
      }
      reports.notStarted(machine, outbox.failure(), drones.isLocal());
    }
  }

  private void keepInStep(PairSide side, LeaderStateMachine machine) {
    reports.earlyEnd().ifPresent(side::ending);
    if (machine.awaitsStart(now()) && !control.hasEnding()) {
      side.start(
              now().wall() + test.plan().startLead().toNanos(),
              test.unreadParameters(test.askedParameters(machine.askedParameters())))
          .ifPresent(wall -> perform(machine, machine.startAt(wall, now())));
    }
  }

  private void endPairedLoad(Optional<StopReason> early) {
    pair.ifPresent(side -> side.loadEnded(early));
  }

  private LeaderSettings leaderSettings(Message.Invitation invitation) {
    return LeaderSettingsBuilder.builder()
        .run(runId)
        .process(process)
        .invitation(invitation)
        // Local drones have the attachments already.
        .attachments(drones.isLocal() ? Map.of() : attachments(invitation))
        .owner(Optional.ofNullable(test.settings().tags().get("owner")).map(test.mask()))
        .canonical(test.plan().canonical())
        .demand(Optional.of(Demand.offered(test.plan(), test.mask()::findsInHost)))
        .everyone(drones.size())
        .losses(test.settings().losses())
        .timing(drones.timing().withStartLead(test.plan().startLead()))
        .channels(channels)
        .build();
  }

  private Map<String, byte[]> attachments(Message.Invitation invitation) {
    Map<String, byte[]> byDigest = new HashMap<>();
    drones.bundle().ifPresent(sent -> byDigest.put(sent.address().digest(), sent.content()));
    if (!test.rows().isEmpty()) {
      byDigest.put(invitation.rowsDigest(), test.rows().content());
    }
    return byDigest;
  }

  /** Runs one turn of the event loop: handles messages, stop requests and timers. */
  private void turn(LeaderStateMachine machine, LeaderInbox inbox) throws InterruptedException {
    sendWaitingStop(machine);
    inbox.read(
        machine,
        timeout(machine),
        effects -> perform(machine, effects),
        () -> sendWaitingStop(machine));
    perform(machine, control.apply(machine, now()));
    perform(machine, control.enforceTermination(machine, now()));
    perform(machine, machine.tick(now()));
    syncAndSend(machine);
    if (machine.state() == LeaderStateMachine.State.RUNNING) {
      load.ifPresent(running -> watch(running, inbox));
    }
    waitingReason =
        outbox.failure().map(ReportAssembler::cannotReachDrones).or(machine::waitingReason);
    state =
        switch (machine.state()) {
          case RESERVING -> RunState.WAITING_FOR_DRONES;
          case SETTING_UP, ANNOUNCING, STARTING -> RunState.SETTING_UP;
          case RUNNING -> startsIterations() ? RunState.RUNNING : RunState.FINISHING;
          case HOLDING, RELEASING, OVER -> RunState.FINISHING;
        };
  }

  /** Returns how long to wait for a message. A run that is ending has short time limits. */
  private Duration timeout(LeaderStateMachine machine) {
    if (reports.isEnding() || control.hasEnding() || !pending.isEmpty()) {
      return TICK;
    }
    ClockReading now = now();
    long due = Math.min(machine.nextTick(now), progressAt);
    return Duration.ofNanos(Math.max(TICK.toNanos(), due - now.nanos()));
  }

  private boolean startsIterations() {
    return latest.last().stream().allMatch(progress -> progress.state() == Progress.State.RUNNING);
  }

  /**
   * Sends a waiting stop or abort at once, since a leader that is short of processor time can take
   * seconds for one turn. Ending the load is safe without the journal. The order is journaled, and
   * sent again, with the other pending effects.
   */
  private void sendWaitingStop(LeaderStateMachine machine) {
    if (machine.state() == LeaderStateMachine.State.RUNNING && control.hasEnding()) {
      List<Effect> orders = control.apply(machine, now());
      orders.forEach(outbox::sendIfEnding);
      pending.addAll(orders);
    }
  }

  /** Performs effects, except that outgoing messages are only queued for {@link #syncAndSend}. */
  private void perform(LeaderStateMachine machine, List<Effect> effects) {
    pending.addAll(effects);
    while (!pending.isEmpty()) {
      sendWaitingStop(machine);
      Effect effect = pending.remove();
      switch (effect) {
        case Effect.Log entry -> journal(entry.envelope());
        case Effect.Refused refused -> {
          reports.refused(refused.drone(), refused.reason());
          sinks.refused(runId, refused.drone(), refused.reason());
        }
        case Effect.Waiting waiting -> sinks.waiting(runId, waiting.reason());
        case Effect.Go go -> begin(machine, go);
        case Effect.Merge merge -> load.ifPresent(running -> running.merge(merge));
        case Effect.Lost lost -> load.ifPresent(running -> running.lose(lost));
        case Effect.Send send -> unsent.add(send);
        case Effect.Over _, Effect.OfDrone _ -> {}
      }
    }
  }

  /** The journal begins this late so that secrets which local drones have read are masked too. */
  private void journal(Envelope message) {
    if (!hasBegunJournal) {
      hasBegunJournal = true;
      log.append(test.journalEntry(runId));
    }
    log.append(new JournalEntry.LoggedMessage(message));
  }

  /** Syncs the journal to disk, and only then sends. */
  private void syncAndSend(LeaderStateMachine machine) {
    log.sync();
    for (Effect.Send message : unsent) {
      sendWaitingStop(machine);
      outbox.send(message);
    }
    unsent.clear();
  }

  private void begin(LeaderStateMachine machine, Effect.Go go) {
    RunningLoad running = new RunningLoad(go, test, machine, log);
    load = Optional.of(running);
    if (pair.filter(PairSide::isOld).isPresent()) {
      running.results().ignoreThresholdsDuringLoad();
    }
    disruptor =
        Optional.of(
            new Disruptor(
                test, () -> Duration.ofNanos(running.sinceStart(now().wall())), this::record));
    probes.begin(go.t0());
    if (!drones.isLocal() && TestLifecycle.hasSetUpOrTearDown(test.loaded().test().getClass())) {
      machine.departureWarning().ifPresent(text -> reports.warn(Fault.Topic.RUN, text));
    }
    noteParameters(test.askedParameters(machine.askedParameters()));
    sinks.started(reports.info(load));
  }

  /** An unread parameter is no error, since an iteration or {@code tearDown} may still read it. */
  private void noteParameters(Set<String> asked) {
    for (String name : test.unreadParameters(asked)) {
      LOG.warn(
          "parameter \"{}\" has not been read yet; so far the test has read {}",
          name,
          test.mask().apply(asked.toString()));
    }
    parameterListener.accept(asked);
  }

  /**
   * Ends the run if a mistake, threshold, timeout or lack of users requires it, and publishes
   * progress once a second. The first update precedes the load, so that cold code does not disturb
   * it.
   */
  private void watch(RunningLoad running, LeaderInbox inbox) {
    if (!reports.isEnding()) {
      running.mistake().ifPresent(control::end);
    }
    Optional<Threshold> failed = running.results().abortDemanded();
    if (running.isOver()) { // an abort would only shorten the cleanup
      probes.loadEnded();
    } else if (failed.isPresent() && !reports.isEnding()) {
      control.endLoad(StopReason.thresholdFailed(failed.get()));
    } else if (!reports.isEnding() && running.results().cutShortIfIdle()) {
      // No StopReason, since no iteration is lost: the rules for a complete run still apply.
      pending.addAll(running.machine().order(Message.Order.FINISH, "all users have left", now()));
      pair.ifPresent(side -> side.ending(StopReason.stopped("all users have left")));
    }
    if (running.isOverdue(now())) {
      // Also applies if an earlier stop had no effect.
      String reason = "the run did not end in time";
      control.endLoad(StopReason.cutShort(reason));
    }
    boolean goesOn = !reports.isEnding() && !control.hasEnding();
    Disruptor disruptions = disruptor.orElseThrow();
    long toNext = disruptions.nanosToNext();
    disruptions.poll(goesOn && !running.isOver()).filter(_ -> goesOn).ifPresent(control::endLoad);
    if (clock.nanos() >= progressAt || latest.isAwaited()) {
      progressAt = clock.nanos() + Math.min(SECOND, toNext); // the leader sleeps until then
      takeFromProbes(running);
      running.updateLag(now(), inbox.idleNanos());
      boolean isQuiet = sinks.isEmpty() && running.startsIterations(now(), reports.isEnding());
      if (!isQuiet || !latest.trySkip()) {
        publish(running.progressOfLoad(runId, now(), reports.isEnding()));
      }
    }
  }

  private void record(DisruptionEvent event) {
    log.append(new JournalEntry.Disrupted(event));
    log.sync();
    load.ifPresent(running -> running.results().add(event));
  }

  private void awaitDisruption() throws InterruptedException {
    if (disruptor.isPresent()) {
      disruptor.get().finish(control.beginWait(Stage.SET_UP)).ifPresent(reports::ending);
    }
  }

  private void takeFromProbes(RunningLoad running) {
    Optional<ProbeBatch> batch = probes.take();
    if (batch.isPresent()) {
      log.append(new JournalEntry.Probed(batch.get()));
      running.results().add(batch.get());
    }
  }

  private void publish(Progress progress) {
    latest.set(progress);
    sinks.progressed(progress);
  }

  /** Records the last of the measurements, and verifies the load. */
  private void finish() throws InterruptedException {
    probes.stop(termination.begin(Stage.PROBES));
    if (load.isPresent()) {
      takeFromProbes(load.get());
      load.get().results().add(probes.takeTotals());
      load.get().end();
      log.sync();
    }
    awaitDisruption();
    verify(control::skipsVerification);
  }

  /** Verifies the ledgers and runs the final checks, if there was any load. */
  private void verify(BooleanSupplier skipped) throws InterruptedException {
    if (load.isEmpty() || !Verifier.isNeeded(test.plan().plan())) {
      return;
    }
    if (!skipped.getAsBoolean()) {
      publish(load.get().progress(runId, now(), Progress.State.VERIFYING));
    }
    reports.verified(
        load.get()
            .verify(
                runId,
                clock,
                reports.isEnding(),
                () -> skipped.getAsBoolean() || control.hasEnding(),
                this::publishSettling));
    control.reportEndings();
  }

  private void publishSettling(Optional<Duration> left) {
    latest.last().ifPresent(last -> publish(ProgressData.toBuilder(last).settling(left).build()));
  }

  /**
   * Returns an upper bound on the elapsed load time, since this machine may have been suspended.
   */
  private long maxElapsed() {
    long wall = Math.max(now().wall(), clock.wallNanos());
    return load.map(running -> running.sinceStart(wall)).orElse(0L);
  }

  /** Derives wall time from the monotonic clock, so that clock adjustments do not shift the run. */
  private ClockReading now() {
    long nanos = clock.nanos();
    return new ClockReading(nanos, nanos + clockGap);
  }
}
