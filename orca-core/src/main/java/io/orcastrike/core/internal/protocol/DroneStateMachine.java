package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The drone's side of the protocol, driven by messages and clock ticks. It serves one run after
 * another.
 *
 * <p>Used by one thread at a time.
 */
public final class DroneStateMachine {
  private static final int MAX_REMEMBERED = 1_000;

  private final String name;
  private final EnvelopeFactory envelopes;
  private final ProtocolTiming timing;
  private final Channels channels;
  private final Codec codec;
  private final List<Effect> effects = new ArrayList<>();

  /** Runs not to be joined again, the oldest forgotten first; with the reason, where refused. */
  private final Map<String, Optional<Message.Refuse>> spent =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Optional<Message.Refuse>> eldest) {
          return size() > MAX_REMEMBERED;
        }
      };

  private @Nullable DroneSession current;
  private @Nullable DroneSession past;

  /** Creates the state machine. */
  public DroneStateMachine(
      String process, String name, ProtocolTiming timing, Channels channels, Codec codec) {
    this.name = name;
    this.envelopes = new EnvelopeFactory(process);
    this.timing = timing;
    this.channels = channels;
    this.codec = codec;
  }

  /** Tells whether a snapshot may be taken. If not, the current one keeps growing. */
  public boolean hasRoom() {
    return current != null && current.hasRoom();
  }

  /** Tells whether the drone is generating load or a run is waiting for its data. */
  public boolean isBusy() {
    return current != null
        && (current.state() == DroneSession.State.RUNNING
            || current.state() == DroneSession.State.STOPPED);
  }

  /** Returns the leader's wall clock minus this drone's, as far as is known. */
  public long offsetNanos() {
    return current == null ? 0 : current.offsetNanos();
  }

  /** Returns the runs whose channels to subscribe to. */
  public Set<String> heard() {
    Set<String> heard = new HashSet<>();
    if (current != null) {
      heard.add(current.run());
    }
    if (past != null) {
      heard.add(past.run());
    }
    return Collections.unmodifiableSet(heard);
  }

  /** Handles a message from a leader. */
  public List<Effect> receive(Envelope envelope, ClockReading now) {
    if (envelope.message() instanceof Message.Announcement announce) {
      announced(envelope.header(), announce, now);
    } else {
      DroneSession session = find(envelope.header().run());
      if (session != null) {
        session.receive(envelope, now);
      }
    }
    return taken(now);
  }

  /**
   * Refuses a run that was announced in another version of the protocol. The refusal states the
   * leader's version, so that the leader reads it like any other.
   */
  public List<Effect> refuseVersion(Header from, ClockReading now) {
    Message.Refuse refusal = new Message.Refuse(name, mismatch(from), false);
    Header header = envelopes.wrap(refusal, from.run(), from.sender(), now).header();
    Envelope envelope = new Envelope(header.withVersion(from.version()), refusal);
    return List.of(new Effect.Send(channels.leader(from.run()), envelope));
  }

  /** Explains why a drone cannot join a leader that sends this header. */
  public static String mismatch(Header leader) {
    return "the leader uses protocol version %s and this drone version %s; use the same Orca version on both"
        .formatted(leader.version(), Header.VERSION);
  }

  private @Nullable DroneSession find(String run) {
    if (current != null && current.run().equals(run)) {
      return current;
    }
    return past != null && past.run().equals(run) ? past : null;
  }

  /** Does what is due. */
  public List<Effect> tick(ClockReading now) {
    if (current != null) {
      current.tick(now);
    }
    if (past != null) {
      past.tick(now);
    }
    return taken(now);
  }

  /**
   * The test is loaded and prepared.
   *
   * @param maxFactor the maximum factor for its rate; 0 for no limit
   */
  public List<Effect> prepared(List<String> canonical, double maxFactor, ClockReading now) {
    if (current != null) {
      current.prepared(canonical, maxFactor, now);
    }
    return tick(now);
  }

  /** Says whether the leader is to send the test that is being prepared. */
  public void needsBundle(boolean needed, ClockReading now) {
    if (current != null) {
      current.needsBundle(needed, now);
    }
  }

  /** Says which of the workloads that others wait for have finished on this drone. */
  public void finished(List<String> workloads, ClockReading now) {
    if (current != null) {
      current.finished(workloads, now);
    }
  }

  /** The drone will not take part. */
  public List<Effect> refused(String reason, boolean prepareFailed, ClockReading now) {
    if (current != null && current.state() == DroneSession.State.PREPARING) {
      Message.Refuse refusal = new Message.Refuse(name, reason, prepareFailed);
      spent.put(current.run(), Optional.of(refusal));
      current.refused(refusal, now);
    }
    return taken(now);
  }

  /** The drone cannot take part now; it may when the run is announced again. */
  public List<Effect> withdraw(ClockReading now) {
    if (current != null && current.isUncommitted()) {
      current.leave(now);
    }
    return taken(now);
  }

  /** Queues a snapshot for sending. */
  public List<Effect> recorded(MetricsSnapshot snapshot, ClockReading now) {
    if (current != null) {
      current.recorded(snapshot, now);
    }
    return tick(now);
  }

  /** Queues the last snapshot and the final report after the load has ended. */
  public List<Effect> ended(MetricsSnapshot snapshot, Message.FinalReport last, ClockReading now) {
    if (current != null) {
      current.ended(snapshot, last, now);
    }
    return tick(now);
  }

  /** Aborts the load, for example because the lease expired. */
  public List<Effect> lapsed(String why, ClockReading now) {
    if (current != null) {
      current.lapse(why);
    }
    return taken(now);
  }

  /** Requests that unacknowledged batches be saved, as the drone exits. */
  public List<Effect> giveUpData(ClockReading now) {
    Stream.of(past, current).filter(Objects::nonNull).forEach(session -> session.giveUpData(now));
    return taken(now);
  }

  private void announced(Header from, Message.Announcement announce, ClockReading now) {
    String run = from.run();
    Optional<Message.Refuse> before = spent.getOrDefault(run, Optional.empty());
    if (before.isPresent()) {
      Envelope again = envelopes.wrap(before.get(), run, from.sender(), now);
      effects.add(new Effect.Send(channels.leader(run), again));
    } else if (!isSpent(run) && now.wall() < announce.notAfter() && isFreeFor(run)) {
      if (current != null) {
        current.leave(now);
        settle(now);
      }
      current = new DroneSession(from, name, envelopes, timing, channels, codec, effects);
      effects.add(new Effect.Prepare(run, announce));
    }
  }

  /** Tells whether a run must not be joined. The drone may learn this only after leaving it. */
  private boolean isSpent(String run) {
    return spent.containsKey(run) || (past != null && past.run().equals(run) && past.isSpent());
  }

  /** Prefers the older run, so that two leaders cannot hold half the drones each. */
  private boolean isFreeFor(String run) {
    return current == null || (current.isUncommitted() && run.compareTo(current.run()) < 0);
  }

  /** Retires a finished run, and stops retransmitting the batches of the one before. */
  private void settle(ClockReading now) {
    if (current == null || !current.isOver()) {
      return;
    }
    if (current.isSpent()) {
      spent.putIfAbsent(current.run(), Optional.empty());
    }
    if (past != null) {
      past.giveUpData(now);
    }
    past = current;
    current = null;
  }

  private List<Effect> taken(ClockReading now) {
    settle(now);
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
