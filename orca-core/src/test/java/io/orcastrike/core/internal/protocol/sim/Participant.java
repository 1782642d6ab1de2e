package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.protocol.Envelope;
import java.util.ArrayDeque;
import java.util.Deque;

/** A process on the bus. It can be disconnected, frozen or killed. */
abstract class Participant {
  private static final int MAX_PILED_UP = 2_000;

  final World world;
  SkewedClock clock;
  final Deque<Bus.Arrival> inbox = new ArrayDeque<>();
  boolean alive = true;
  long pausedUntil;
  long deafUntil;
  long deafToAllUntil;
  long muteUntil;
  long troubledUntil;

  Participant(World world, SkewedClock clock) {
    this.world = world;
    this.clock = clock;
  }

  abstract boolean hears(String channel);

  abstract void receive(Bus.Arrival arrival);

  abstract void tick();

  /** Returns how often it looks at the time. */
  abstract long tickNanos();

  final boolean isPaused() {
    return world.now() < pausedUntil;
  }

  final void arrive(Bus.Arrival arrival) {
    long now = world.now();
    boolean deaf = now < deafUntil || (arrival.isToMany() && now < deafToAllUntil);
    if (!alive || deaf || !hears(arrival.channel())) {
      return;
    }
    if (!isPaused()) {
      drain();
      receive(arrival);
    } else if (inbox.size() < MAX_PILED_UP) {
      inbox.add(arrival);
    }
  }

  private void drain() {
    while (alive && !inbox.isEmpty()) {
      receive(inbox.poll());
    }
  }

  /** Ticks now and from now on. */
  final void live() {
    if (!alive) {
      return;
    }
    if (isPaused()) {
      world.at(pausedUntil, this::live);
      return;
    }
    drain();
    if (alive) {
      tick();
    }
    if (alive) {
      world.at(world.now() + tickNanos(), this::live);
    }
  }

  final void publish(String channel, Envelope envelope) {
    world.bus.publish(this, channel, envelope);
  }

  /** Notes that for a while others need not understand each other with this one. */
  final void trouble(long until) {
    troubledUntil = Math.max(troubledUntil, until);
  }
}
