package io.orcastrike.api.internal;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The names of what Orca's clients count. A result tells them from a test's only by name. */
public final class BuiltInCounters {
  public static final String HTTP_RESOURCES = "http resources";
  public static final String HTTP_RETRIES = "http retries";
  public static final String HTTP_FAILOVERS = "http address failovers";
  public static final String INCOMPLETE_EVENTS = "sse messages incomplete";

  /** The check that fails if a page's resource does not load. */
  public static final String RESOURCES_CHECK = "resources loaded";

  /** The duplicates of all instances of {@code Replies}. */
  public static final String DUPLICATE_REPLIES = "duplicate replies";

  /** Follows the name of a {@code Replies}, and counts the replies to other drones too. */
  public static final String UNKNOWN_REPLIES = "unknown";

  private static final Set<String> NAMES =
      Set.of(HTTP_RESOURCES, HTTP_RETRIES, HTTP_FAILOVERS, INCOMPLETE_EVENTS, DUPLICATE_REPLIES);

  private BuiltInCounters() {}

  public static String sent(String protocol) {
    return protocol + " messages sent";
  }

  public static String received(String protocol) {
    return protocol + " messages received";
  }

  public static String dropped(String protocol) {
    return protocol + " messages dropped";
  }

  public static String reconnects(String protocol) {
    return protocol + " reconnects";
  }

  /** Returns the counter of holds that the server ended normally before the load had ended. */
  public static String holdsEndedEarly(String protocol) {
    return protocol + " holds ended early";
  }

  /**
   * Tells whether a counter is Orca's, apart from those of {@code Traffic}.
   *
   * @param protocols those of the run's sockets and streams
   */
  public static boolean includes(String counter, List<String> protocols) {
    return NAMES.contains(counter)
        || counter.endsWith(" " + UNKNOWN_REPLIES)
        || protocols.stream().flatMap(BuiltInCounters::ofConnections).anyMatch(counter::equals);
  }

  private static Stream<String> ofConnections(String protocol) {
    return Stream.of(
        sent(protocol),
        received(protocol),
        dropped(protocol),
        reconnects(protocol),
        holdsEndedEarly(protocol));
  }
}
