package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.CHANNELS;
import static io.orcastrike.core.internal.protocol.Times.LEADER;
import static io.orcastrike.core.internal.protocol.Times.PLAN;
import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.protocol.Message.Phase;
import java.util.ArrayList;
import java.util.List;

/** A leader with its bus, its journal and the drones that send to it. */
public abstract class LeaderFixture {
  public final Times times = new Times();
  final List<Envelope> journal = new ArrayList<>();
  public LossPolicy losses = LossPolicy.STOP;
  boolean transportWorks = true;
  boolean tearsDownAtOnce = true;
  public LeaderStateMachine leader = leader(2, 2);
  long number;

  LeaderStateMachine leader(int min, int max) {
    return leader(min, max, 0);
  }

  LeaderStateMachine leader(int min, int max, int everyone) {
    return setUp(settings(LEADER, min, max, everyone));
  }

  LeaderStateMachine reserving(int min, int max) {
    return new LeaderStateMachine(settings(LEADER, min, max, 0), times.now());
  }

  Message.Membership reserve(String process) {
    return answerTo(process, new Message.Reserve(false)).view();
  }

  /** Returns a leader whose test is set up, and whose places are all free. */
  LeaderStateMachine setUp(LeaderSettings settings) {
    LeaderStateMachine machine = new LeaderStateMachine(settings, times.now());
    machine.prepare(settings, times.now());
    return machine;
  }

  LeaderSettings settings(String process, int min, int max, int everyone) {
    return LeaderSettingsBuilder.builder()
        .run(RUN)
        .process(process)
        .invitation(Times.invitation(min, max))
        .canonical(PLAN)
        .everyone(everyone)
        .losses(losses)
        .timing(Times.SWARM)
        .channels(CHANNELS)
        .build();
  }

  List<Effect> receive(String process, Message message) {
    Header header = new Header(Header.VERSION, RUN, LEADER, process, ++number, times.now().wall());
    return done(leader.receive(new Envelope(header, message), times.now()));
  }

  /** Journals, and brings the leader its own heartbeats back. */
  public List<Effect> done(List<Effect> effects) {
    List<Effect> all = new ArrayList<>(effects);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Log log) {
        journal.add(log.envelope());
      }
      if (effect instanceof Effect.Send send
          && send.envelope().message() instanceof Message.LeaderHeartbeat
          && transportWorks) {
        all.addAll(done(leader.receive(send.envelope(), times.now())));
      }
    }
    if (tearsDownAtOnce && leader.state() == LeaderStateMachine.State.HOLDING) {
      all.addAll(done(leader.release(times.now())));
    }
    return all;
  }

  List<Effect> join(String process) {
    return receive(
        process, new Message.Join("name of " + process, "1.2", PlanDigest.of(PLAN), List.of()));
  }

  /** Lets idle drones answer a roll call. */
  List<Effect> idle(String... processes) {
    List<Effect> effects = new ArrayList<>();
    for (String process : processes) {
      effects.addAll(receive(process, status(process, DroneInfo.State.IDLE, "")));
    }
    return effects;
  }

  static Message.Status status(String name, DroneInfo.State state, String run) {
    return new Message.Status(name, "1.2", state, run, "", 0, 0, false, 77);
  }

  List<Effect> tick() {
    return done(leader.tick(times.now()));
  }

  /** Lets time pass, second by second, while drones give signs of life. */
  public List<Effect> advance(int seconds, String... alive) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      times.advance(1_000);
      for (String process : alive) {
        effects.addAll(
            receive(process, new Message.DroneHeartbeat(Phase.RUNNING, 1, 0, 0, List.of())));
      }
      effects.addAll(tick());
    }
    return effects;
  }

  long started(String... processes) {
    List<Effect> effects = new ArrayList<>();
    for (String process : processes) {
      effects.addAll(join(process));
    }
    return sent(effects, Message.Start.class).getFirst().t0();
  }

  /** Brings the run of two drones past T0. */
  public void running() {
    running("a", "b");
  }

  void running(String... processes) {
    leader = leader(processes.length, processes.length);
    journal.clear();
    long t0 = started(processes);
    for (String process : processes) {
      receive(process, new Message.Confirm(t0));
    }
    assertThat(leader.state()).isEqualTo(LeaderStateMachine.State.RUNNING);
    advance(3, processes);
  }

  static Message.Batch batch(long batch, long oldestHeld) {
    return new Message.Batch(
        batch, oldestHeld, Slices.of((int) batch, (int) batch + 1, 5), true, null);
  }

  static Message.Batch lastBatch(long batch, long oldestHeld) {
    return new Message.Batch(batch, oldestHeld, null, false, Slices.last(Slices.sums()));
  }

  static Message.Batch failedBatch(long batch, String failure) {
    Message.FinalReport last = Slices.last(Slices.sums());
    return new Message.Batch(
        batch, batch, null, false, FinalReportBuilder.builder(last).failure(failure).build());
  }

  Message.Acknowledgement answerTo(String process, Message message) {
    return sent(receive(process, message), Message.Acknowledgement.class).getFirst();
  }
}
