package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.IterationEvent.Connection;
import java.util.Set;

/**
 * Limits the distinct protocols and reasons of connections; the rest go under "other". Normal ends
 * cannot crowd out the reasons of losses.
 *
 * <p>Safe for use by many threads.
 */
public final class ConnectionLimit {
  private static final int MAX_PROTOCOLS = 20;
  private static final int MAX_REASONS = 50;

  private final NameLimit protocols;
  private final NameLimit ends;
  private final NameLimit losses;

  /** Creates a limit for so many senders. None of several can use it up alone. */
  public ConnectionLimit(int sharers) {
    protocols = new NameLimit(MAX_PROTOCOLS, sharers, Set.of());
    ends = new NameLimit(MAX_REASONS, sharers, Set.of());
    losses = new NameLimit(MAX_REASONS, sharers, Set.of());
  }

  /** Returns the event of the sender with this index, with its texts within the limits. */
  public Connection admit(int from, Connection event) {
    String reason =
        switch (event.state()) {
          case OPENED -> "";
          case ENDED -> ends.admit(from, event.reason());
          case LOST -> losses.admit(from, event.reason());
        };
    return new Connection(protocol(from, event.protocol()), event.state(), reason);
  }

  /** Returns a protocol of the sender with this index, within the limit. */
  public String protocol(int from, String name) {
    return protocols.admit(from, name);
  }
}
