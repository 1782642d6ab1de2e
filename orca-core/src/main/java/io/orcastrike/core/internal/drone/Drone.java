package io.orcastrike.core.internal.drone;

import io.orcastrike.core.internal.engine.ClockReader;
import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.net.WakeableSubscription;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.DroneStateMachine;
import io.orcastrike.core.internal.protocol.DropLog;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RefusalKind;
import io.orcastrike.core.internal.protocol.VersionException;
import io.orcastrike.core.internal.system.FullHeap;
import io.orcastrike.core.internal.testcode.AuthorCode;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A drone that joins runs one after another and generates its share of the load. One thread
 * executes the state machine's effects; the load runs on separate threads.
 */
public final class Drone implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Drone.class);

  /** The shortest wait for a message. */
  private static final Duration TICK = Duration.ofMillis(5);

  private static final int MAX_ROLL_CALLS_PER_TICK = 8;
  private static final long MAX_HANDOVER_NANOS = 5_000_000_000L;

  /**
   * The final part of the handover, reserved for sending the last results even if cleanup still
   * runs.
   */
  private static final long DELIVERY_NANOS = 2_000_000_000L;

  private final DroneSettings settings;
  private final Identity identity;
  private final Transport.Subscription rollCalls;
  private final WakeableSubscription inbox;
  private final Channels channels;
  private final DroneStateMachine machine;
  private final DropLog dropped =
      new DropLog(reason -> LOG.warn("drone {} dropped a message: {}", name(), reason));
  private @Nullable Preparation preparing;
  private @Nullable DroneTestContext prepared;
  private @Nullable DroneRun run;
  private final Set<String> heard = new HashSet<>();

  /** The latest preparation, until the drone has left its run and its test has no threads. */
  private @Nullable Preparation latest;

  private volatile String runId = "";
  private volatile @Nullable String abortReason;

  /** The runs whose test may have executed code here, counted when their preparation ends. */
  private int runs;

  private long endsBy;

  // Reasons to exit. Any thread may set one, and none is ever cleared.
  private volatile boolean draining;
  private volatile boolean closed;
  private volatile boolean unfit;

  // Written only by the drone's thread, for the owner of the process to read.
  private volatile boolean busy;
  private volatile boolean reserved;
  private volatile boolean ranOutOfMemory;
  private volatile boolean isExpectedBack;

  /**
   * Creates a drone and subscribes to roll calls and invitations.
   *
   * @param secret the secret from which the drone's identity is derived
   * @throws IOException if the transport cannot be subscribed to
   */
  public Drone(DroneSettings settings, String secret) throws IOException {
    this.settings = settings;
    this.identity = new Identity(secret);
    String process = identity.process();
    this.channels = new Channels(settings.namespace());
    String version = OrcaVersion.ofHost().orElse("");
    this.machine =
        new DroneStateMachine(
            process, settings.name(), version, settings.timing(), channels, now());
    this.inbox = new WakeableSubscription(settings.transport().subscribe(channels.drone(process)));
    this.rollCalls = settings.transport().subscribe(channels.announce());
  }

  @Override
  public void run() {
    try {
      if (settings.maxRuns() > 0) {
        machine.awaitInvitations(now()); // it may just have restarted, with runs waiting
      }
      boolean hasAnsweredAll = true;
      while (!mayEnd()) {
        inbox.next(hasAnsweredAll ? timeout() : TICK).ifPresent(bytes -> receive(bytes, false));
        hasAnsweredAll = answerRollCalls();
        tick();
        busy = hasTest(); // a mere reservation does not count
        reserved = machine.isInRun();
      }
      isExpectedBack = needsNewJvm() && machine.mayBeInvitedBack();
      if (abortReason == null) {
        perform(machine.exit(now()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      unfit = true;
      if (hasTest()) {
        reportInternalError(e);
      }
      throw e;
    } finally {
      release("the drone is exiting");
      perform(machine.giveUpData(now()));
      busy = false;
      reserved = false;
      rollCalls.close();
      inbox.close();
      awaitGivenUp();
    }
  }

  /**
   * Returns how long to wait for a message. Roll calls do not end the wait, so it is short unless
   * the drone generates load, and is not free for other runs anyway.
   */
  private Duration timeout() {
    if (run == null || closed || unfit) {
      return TICK;
    }
    ClockReading now = now();
    long due = Math.min(machine.nextTick(now), run.nextTick());
    return Duration.ofNanos(Math.max(TICK.toNanos(), due - now.nanos()));
  }

  /** Leaves out the error's message, which may quote the drone's own settings. */
  private void reportInternalError(Throwable error) {
    String location = AuthorCode.locate(error.getStackTrace());
    String reason =
        "internal error: "
            + error.getClass().getSimpleName()
            + (location.isEmpty() ? "" : " in " + location);
    try {
      abort(error instanceof OutOfMemoryError ? "it " + FullHeap.reason() : reason);
    } catch (RuntimeException e) {
      LOG.debug("failed to tell the leader of an internal error", e);
    }
  }

  /** Answers some roll calls, and tells whether none is left. */
  private boolean answerRollCalls() throws InterruptedException {
    for (int i = 0; i < MAX_ROLL_CALLS_PER_TICK; i++) {
      Optional<byte[]> message = rollCalls.next(Duration.ZERO);
      if (message.isEmpty()) {
        return true;
      }
      if (preparing != null) {
        machine.preparingIn(preparing.location());
      }
      receive(message.get(), true);
    }
    return false;
  }

  /** Tells whether the drone should exit and has either delivered its data or timed out. */
  private boolean mayEnd() {
    boolean isLastRun = draining || (needsNewJvm() && !machine.owesResults(now()));
    if (!closed && !unfit && !(isLastRun && isIdle())) {
      return false;
    }
    if (endsBy == 0) {
      endsBy = settings.clock().nanos() + MAX_HANDOVER_NANOS;
      perform(machine.lapsed(Objects.requireNonNullElse(abortReason, "it was stopped"), now()));
    }
    return !machine.isBusy() || settings.clock().nanos() >= endsBy;
  }

  /** Tells whether the drone exits after its current run. Leaders expect it to restart. */
  private boolean needsNewJvm() {
    return ranOutOfMemory || (settings.maxRuns() > 0 && runs >= settings.maxRuns());
  }

  private boolean isIdle() {
    return !hasTest() && !machine.isInRun();
  }

  /** Tells whether it is preparing a test, or has prepared one. */
  private boolean hasTest() {
    return preparing != null || prepared != null;
  }

  /** Returns the display name. */
  public String name() {
    return settings.name();
  }

  /** Stops the drone, without waiting. */
  @Override
  public void close() {
    closed = true;
    inbox.wake();
  }

  /**
   * Stops the drone and tells its leader why. Sends from the calling thread, since the drone's own
   * thread may have died.
   */
  public void abort(String reason) {
    abortReason = reason;
    unfit = true;
    inbox.wake();
    String id = runId;
    if (!id.isEmpty()) {
      Header header = new Header(Header.VERSION, id, "", identity.process(), 0, now().wall());
      send(
          channels.leader(id),
          new Envelope(header, new Message.Refuse(name(), reason, RefusalKind.PREPARE_FAILED)));
    }
  }

  /** Makes the drone refuse further runs and exit after the current one. Does not wait. */
  public void drain() {
    draining = true;
  }

  /** Tells whether it takes part in a run, from its preparation to its release. */
  public boolean isBusy() {
    return busy;
  }

  /** Tells whether a run holds it, or it has asked one for a place. */
  public boolean isReserved() {
    return reserved;
  }

  /**
   * Tells whether the process must be restarted, because it is damaged or a run awaits the restart.
   */
  public boolean needsRestart() {
    return unfit || ranOutOfMemory || isExpectedBack;
  }

  /** Handles a message. On the channel that reaches all drones, all but roll calls are ignored. */
  private void receive(byte[] bytes, boolean isToAll) {
    try {
      Envelope envelope = Codec.decode(bytes);
      if (envelope.message() instanceof Message.RollCall call) {
        if (isToAll && !refuseVersion(envelope.header(), call.version())) {
          handle(envelope);
        }
      } else if (!isToAll) {
        handle(envelope);
      }
    } catch (CodecException e) {
      if (isToAll && e instanceof VersionException) {
        e.from().ifPresent(leader -> refuseVersion(leader, Codec.peekOrcaVersion(bytes)));
      } else {
        dropped.add(String.valueOf(e.getMessage()));
      }
    }
  }

  private void handle(Envelope envelope) {
    List<String> violations =
        envelope.message() instanceof Message.Offer offer
            ? LimitRules.violations(settings, offer)
            : List.of();
    if (violations.isEmpty()) {
      perform(machine.receive(envelope, now()));
    } else {
      String reason = String.join("; ", violations);
      LOG.warn("drone {} cannot join run {}: {}", name(), envelope.header().run(), reason);
      perform(machine.refuseOffer(envelope.header(), reason, now()));
    }
  }

  /** Refuses a leader if the drone cannot serve its version, and tells whether it did. */
  private boolean refuseVersion(Header leader, String version) {
    Optional<String> reason = machine.mismatch(leader, version);
    if (reason.isEmpty()) {
      return false;
    }
    if (!leader.isQuery() && !machine.isSpent(leader.run())) {
      LOG.warn("drone {} cannot join run {}: {}", name(), leader.run(), reason.get());
    }
    perform(machine.refuseVersion(leader, reason.get(), now()));
    return true;
  }

  private void tick() throws InterruptedException {
    if (draining || closed || unfit) {
      machine.drain();
    }
    if (isIdle() && !needsNewJvm() && (latest == null || !latest.hasThreads())) {
      latest = null;
      machine.cleanedUp();
    }
    Preparation preparation = preparing;
    if (preparation != null && preparation.isDone()) {
      preparing = null;
      finishPreparing(preparation);
    }
    DroneRun current = run;
    if (current != null) {
      current.tick();
      machine.finished(current.finished(), now());
      if (current.hasLapsed()) {
        perform(machine.tick(now())); // usually finds the cause
        perform(machine.lapsed("its lease expired before an iteration was due", now()));
      }
      boolean mustDeliver = endsBy != 0 && settings.clock().nanos() >= endsBy - DELIVERY_NANOS;
      if (current.isOver() || (mustDeliver && current.isLoadOver())) {
        run = null;
        MetricsSnapshot snapshot = current.cutRest();
        Message.FinalReport last = current.last();
        ranOutOfMemory |= current.ranOutOfMemory();
        if (!last.endless().isEmpty()) {
          becomeUnfit();
        }
        LOG.info(
            "drone {} finished generating load for run {}{}",
            settings.name(),
            runId,
            last.failure().isEmpty() ? "" : " with an error: " + last.failure());
        perform(machine.ended(snapshot, last, now()));
      } else if (machine.hasRoom()) {
        current.cut().forEach(snapshot -> perform(machine.recorded(snapshot, now())));
      }
    }
    perform(machine.tick(now()));
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send send -> send(send.channel(), send.envelope());
        case Effect.Prepare prepare -> prepare(prepare.run(), prepare.invitation());
        case Effect.Downloaded downloaded -> deliver(downloaded);
        case Effect.Begin begin -> begin(begin);
        case Effect.Stop stop -> onRun(stop.isNormalEnd() ? DroneRun::endLoad : DroneRun::stop);
        case Effect.Abort abort -> onRun(current -> current.abort(abort.failure()));
        case Effect.Lease lease -> onRun(current -> current.renewLease(lease.until()));
        case Effect.Release release -> release(release.reason());
        case Effect.Unfit _ -> becomeUnfit();
        case Effect.OfLeader _ -> {}
        case Effect.Follow follow -> onRun(current -> current.follow(follow));
        case Effect.Discarded it ->
            LOG.warn(
                "drone {} discarded {} s of results of run {} (unacknowledged batches: {})",
                name(),
                it.seconds(),
                it.run(),
                it.batches());
      }
    }
  }

  private void becomeUnfit() {
    if (!unfit) {
      LOG.error("drone {} must be restarted: the test of run {} ignores interrupts", name(), runId);
    }
    unfit = true;
  }

  private void onRun(Consumer<DroneRun> action) {
    if (run != null) {
      action.accept(run);
    }
  }

  private void send(String channel, Envelope envelope) {
    try {
      settings.transport().publish(channel, Codec.encode(envelope.from(identity)));
    } catch (IOException e) {
      LOG.debug("drone {} failed to send a message; will retry", settings.name(), e);
    }
  }

  private void prepare(String run, Message.Invitation invitation) {
    runId = run;
    try {
      subscribeTo(machine.heard());
    } catch (IOException e) {
      LOG.info("drone {} cannot subscribe to run {}", settings.name(), run, e);
      perform(machine.withdraw("its channel is unavailable", now()));
      return;
    }
    LOG.info("drone {} is preparing {} for run {}", settings.name(), invitation.test(), run);
    preparing = new Preparation(settings, run, invitation);
    latest = preparing;
  }

  private void deliver(Effect.Downloaded downloaded) {
    if (preparing != null) {
      preparing.deliver(downloaded.attachments());
    }
  }

  /** Subscribes to these runs and unsubscribes from all others. */
  private void subscribeTo(Set<String> runs) throws IOException {
    for (String run : Set.copyOf(heard)) {
      if (!runs.contains(run)) {
        inbox.remove(channels.heartbeat(run));
        heard.remove(run);
      }
    }
    for (String run : runs) {
      if (!heard.contains(run)) {
        inbox.add(channels.heartbeat(run));
        heard.add(run);
      }
    }
  }

  private void finishPreparing(Preparation preparation) throws InterruptedException {
    if (preparation.hasOpenedTest()) {
      runs++;
    }
    try {
      DroneTestContext test = preparation.result();
      prepared = test;
      List<String> asked = List.copyOf(test.parameters().asked());
      perform(machine.prepared(LimitRules.applied(settings.limits(), test.plan(), asked), now()));
    } catch (Preparation.RefusedException e) {
      ranOutOfMemory |= preparation.ranOutOfMemory();
      LOG.warn("drone {} cannot join run {}: {}", settings.name(), runId, e.getMessage());
      perform(machine.refused(e.getMessage(), e.kind(), now()));
    }
  }

  private void begin(Effect.Begin begin) {
    DroneTestContext test = prepared;
    if (test != null) {
      LOG.info(
          "drone {} is starting run {} as number {} of {}",
          settings.name(),
          runId,
          begin.number() + 1,
          begin.of());
      run =
          new DroneRun(test, begin, settings.limits().maxDuration(), settings.clock(), inbox::wake);
    }
  }

  /** Releases the run's resources, and cleans up if that has not happened yet. */
  private void release(String why) {
    if (hasTest()) {
      LOG.info("drone {} is leaving run {}: {}", settings.name(), runId, why);
    }
    onRun(current -> current.abort(""));
    onRun(DroneRun::tick);
    giveUpPreparing();
    DroneTestContext test = prepared;
    run = null;
    prepared = null;
    if (test != null) {
      cleanUp(test);
      test.loaded().close();
    }
  }

  private void giveUpPreparing() {
    Preparation preparation = preparing;
    preparing = null;
    if (preparation != null) {
      runs++; // it may still open the test
      try {
        preparation.giveUp();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits a limited time for a cancelled preparation to end. */
  private void awaitGivenUp() {
    if (latest != null) {
      try {
        latest.join();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void cleanUp(DroneTestContext test) {
    try {
      test.cleanUp()
          .forEach(text -> LOG.warn("drone {}, run {}: {}", settings.name(), runId, text));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private ClockReading now() {
    return ClockReader.read(settings.clock());
  }
}
