package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.protocol.Message.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of the leader's state machine.
 *
 * <p>Used by one thread at a time.
 */
final class LeaderEffects {
  private final LeaderSettings settings;
  private final String version = OrcaVersion.ofHost().orElse("");
  private final EnvelopeFactory envelopes;
  private final List<Effect> effects = new ArrayList<>();

  LeaderEffects(LeaderSettings settings) {
    this.settings = settings;
    this.envelopes = new EnvelopeFactory(settings.process());
  }

  void add(Effect effect) {
    effects.add(effect);
  }

  void log(Message message, ClockReading now) {
    add(new Effect.Log(wrap(message, now)));
  }

  /** Journals a decision and sends it to the team. */
  void decide(Message decision, ClockReading now) {
    log(decision, now);
    sendToTeam(decision, now);
  }

  void callRoll(long waitedNanos, ClockReading now) {
    RunSummary run = RunSummary.of(settings, waitedNanos);
    send(settings.channels().announce(), new Message.RollCall(version, run), now);
  }

  void sendToTeam(Message message, ClockReading now) {
    send(settings.channels().heartbeat(settings.run()), message, now);
  }

  void sendTo(String process, Message message, ClockReading now) {
    send(settings.channels().drone(process), message, now);
  }

  /**
   * Answers a drone.
   *
   * @param peer its registry entry, or null
   * @param need what the run needs of a drone that is neither refused nor lost
   */
  void answer(Header to, @Nullable RegisteredDrone peer, Membership need, ClockReading now) {
    Membership view = peer == null || peer.view() == Membership.WELCOME ? need : peer.view();
    String why = peer == null ? "" : Objects.requireNonNullElse(peer.refusal(), "");
    long next = peer == null ? 1 : peer.nextBatch();
    sendTo(
        to.sender(), new Message.Acknowledgement(view, why, to.number(), to.sentAt(), next), now);
  }

  private void send(String channel, Message message, ClockReading now) {
    add(new Effect.Send(channel, wrap(message, now)));
  }

  private Envelope wrap(Message message, ClockReading now) {
    return envelopes.wrap(message, settings.run(), settings.process(), now);
  }

  /** Returns the collected effects in order and clears them. */
  List<Effect> taken() {
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
