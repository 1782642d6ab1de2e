package io.orcastrike.api.internal;

/** Names what {@code Replies} counts, and what the leader reads to warn about it. */
public final class ReplyCounters {
  /** The counter of the duplicates of all instances. */
  public static final String DUPLICATES = "duplicate replies";

  private ReplyCounters() {}
}
