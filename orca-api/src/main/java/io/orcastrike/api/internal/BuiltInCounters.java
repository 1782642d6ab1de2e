package io.orcastrike.api.internal;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the counters of Orca's clients from those of a test. A result has only their names. */
public final class BuiltInCounters {
  private static final Set<String> NAMES =
      Set.of(
          "http resources",
          "http retries",
          "http address failovers",
          "sse messages incomplete",
          ReplyCounters.DUPLICATES);

  /** It follows the name of a {@code Replies}, and counts the replies to other drones too. */
  private static final String STRAY_REPLIES = " unknown";

  private BuiltInCounters() {}

  /**
   * Tells whether a counter is Orca's, apart from those of {@code Traffic}.
   *
   * @param protocols those of the run's sockets and streams
   */
  public static boolean includes(String counter, List<String> protocols) {
    return NAMES.contains(counter)
        || counter.endsWith(STRAY_REPLIES)
        || protocols.stream().flatMap(BuiltInCounters::ofConnections).anyMatch(counter::equals);
  }

  private static Stream<String> ofConnections(String protocol) {
    return Stream.of(
        protocol + " messages sent",
        protocol + " messages received",
        protocol + " messages dropped",
        protocol + " reconnects",
        Holds.endedEarly(protocol));
  }
}
