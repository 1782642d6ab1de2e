package io.orcastrike.core.internal.protocol.sim;

/** A protocol bug that is injected around the state machines. */
enum Mistake {
  NONE(0),
  ACKNOWLEDGES_BEFORE_SYNC(0),
  DOES_NOT_REPEAT(0),
  ADDS_DOUBLES(0),
  NAME_AS_KEY(0),
  LEASE_FROM_RECEIPT(300),
  LEASE_BY_BROADCAST(0),
  STARTS_IN_ONE_PHASE(0),
  DECISIONS_NOT_JOURNALLED(0),
  BATCHES_AS_ONLY_SIGN(0),
  CONTROL_WITHOUT_ORDER(0),
  FOLLOWS_OLD_STARTS(0),
  LOSS_IN_SECONDS(0),
  JOINS_ACROSS_WARM_UP(600),
  TAKES_DUE_FOR_BEGUN(0),
  ONE_CLOCK_READING_PER_ROUND(0),
  ACKNOWLEDGES_FAILED_WRITES(0),
  TRUSTS_INCOMPLETE_WRITES(0);

  private final long from;

  Mistake(long from) {
    this.from = from;
  }

  /** Returns a seed near which the mistake shows: some need rare coincidences. */
  long from() {
    return from;
  }
}
