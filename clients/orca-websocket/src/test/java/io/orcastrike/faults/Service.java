package io.orcastrike.faults;

import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides how a shop reacts to each call, whatever the protocol. Its fault begins after a number of
 * calls and not at a time, so a slow start cannot skip the healthy part.
 */
final class Service {
  /** More than there are users, and fewer than their first visits make. */
  private static final int HEALTHY_CALLS = 5;

  private static final int USES_OF_SHORT_TOKEN = 3;
  static final Duration SLOW = Duration.ofMillis(800);

  /** What a protocol's server has to do with a call. */
  enum Reaction {
    ANSWER,
    FAIL,
    NEVER_ANSWER,
    /** Send the first part of a successful response, and abort it. */
    CUT,
    /** Stop listening, and drop all connections. */
    DIE
  }

  private final Clock clock = new FreezeProofClock();
  private final Behaviour behaviour;
  private final Map<String, Integer> usesOfTokens = new HashMap<>();
  private int logins;
  private int calls;
  private long rejections;
  private long failures;

  Service(Behaviour behaviour) {
    this.behaviour = behaviour;
  }

  synchronized String logIn() {
    String token = "token-" + ++logins;
    usesOfTokens.put(token, 0);
    return token;
  }

  Duration statedLifetime() {
    return behaviour == Behaviour.EXPIRES_TOKENS ? Duration.ofSeconds(1) : Duration.ofHours(1);
  }

  synchronized long rejections() {
    return rejections;
  }

  /** Returns how many calls it has dropped, or answered with {@link Reaction#FAIL}. */
  synchronized long failures() {
    return failures;
  }

  /** Tells whether a call's token is valid. If not, the server has to reject the call. */
  synchronized boolean admits(String request, String token) {
    boolean isValid = use(token, request.equals("logout"));
    if (!isValid) {
      rejections++;
    }
    return isValid;
  }

  /** Tells whether a stream's first message comes before the {@linkplain #call reaction}. */
  boolean acknowledges() {
    return behaviour == Behaviour.ANSWERS_LATE;
  }

  /** Tells whether the service drops the connection of each POST that could be sent again. */
  boolean dropsWrites() {
    return behaviour == Behaviour.DROPS_WRITES;
  }

  /** Works on a call that is then dropped. */
  void workInVain() throws InterruptedException {
    clock.sleepUntil(clock.nanos() + SLOW.toNanos());
    fail();
  }

  /** Returns the reaction to a call that was admitted, once it is due. */
  Reaction call(String request) throws InterruptedException {
    synchronized (this) {
      if (++calls <= HEALTHY_CALLS) {
        return Reaction.ANSWER;
      }
    }
    return switch (behaviour) {
      case HEALTHY, EXPIRES_TOKENS, LOGS_USERS_OUT, HAS_LONG_FEEDS, REJECTS_TOKENS, DROPS_WRITES ->
          Reaction.ANSWER;
      case DOWN_FROM_THE_START, DIES -> Reaction.DIE;
      case HANGS -> Reaction.NEVER_ANSWER;
      case ONE_REQUEST_HANGS -> request.equals("pay") ? Reaction.NEVER_ANSWER : Reaction.ANSWER;
      case ONE_REQUEST_FAILS -> request.equals("pay") ? fail() : Reaction.ANSWER;
      case CUTS_RESPONSES -> Reaction.CUT;
      case BECOMES_SLOW, ANSWERS_LATE -> {
        clock.sleepUntil(clock.nanos() + SLOW.toNanos());
        yield Reaction.ANSWER;
      }
    };
  }

  private synchronized Reaction fail() {
    failures++;
    return Reaction.FAIL;
  }

  /** Counts a use of a token, and tells whether it was valid. */
  private boolean use(String token, boolean isLast) {
    Integer uses = usesOfTokens.computeIfPresent(token, (_, before) -> before + 1);
    if (isLast) {
      usesOfTokens.remove(token);
    }
    boolean isShort =
        behaviour == Behaviour.EXPIRES_TOKENS || behaviour == Behaviour.REJECTS_TOKENS;
    return uses != null && (!isShort || uses <= USES_OF_SHORT_TOKEN);
  }
}
