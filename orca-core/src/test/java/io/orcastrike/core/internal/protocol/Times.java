package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.PlanLine;
import io.orcastrike.core.internal.load.PlanOverrides;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fixtures for the tests of both state machines: protocol timings, a manual clock and messages. */
public final class Times {
  static final ProtocolTiming SWARM = ProtocolTiming.SWARM;
  static final Channels CHANNELS = new Channels("tests");
  static final String RUN = "20260101-000000-0001";
  static final String LEADER = "the-leader";
  static final List<PlanLine> PLAN =
      List.of(
          PlanLine.of("plan shop", "shop"),
          PlanLine.of("load shoppers at 5/s", 5),
          PlanLine.of("due 0 at 0", 0));
  static final PreparedTest PREPARED =
      new PreparedTest(PLAN, Duration.ofMinutes(10), Duration.ofMinutes(11), List.of());

  /** A monotonic clock that is nowhere near the wall clock. */
  private static final long MONOTONIC = -7_000_000_000_000L;

  private static final long WALL = 1_700_000_000_000_000_000L;

  private long nanos;
  private long step;

  public ClockReading now() {
    return new ClockReading(MONOTONIC + nanos, WALL + nanos + step);
  }

  /** Sets the wall clock. */
  void stepWall(long millis) {
    step += millis * 1_000_000L;
  }

  /** Returns the wall clock so many milliseconds from now. */
  long in(long millis) {
    return now().wall() + millis * 1_000_000L;
  }

  void advance(long millis) {
    nanos += millis * 1_000_000L;
  }

  static Message.Invitation invitation(int min, int max) {
    return InvitationBuilder.builder()
        .rowsDigest("")
        .test("shop")
        .parameters(Map.of("rate", "5"))
        .overrides(EncodedOverrides.of(new PlanOverrides(7, 1, Optional.empty())))
        .min(min)
        .max(max)
        .build();
  }

  public static <M extends Message> List<M> sent(List<Effect> effects, Class<M> type) {
    return effects.stream()
        .filter(Effect.Send.class::isInstance)
        .map(effect -> ((Effect.Send) effect).envelope().message())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  public static <M extends Message> List<M> logged(List<Effect> effects, Class<M> type) {
    return effects.stream()
        .filter(Effect.Log.class::isInstance)
        .map(effect -> ((Effect.Log) effect).envelope().message())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  public static <E extends Effect> List<E> only(List<Effect> effects, Class<E> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
