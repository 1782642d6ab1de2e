package io.orcastrike.core.config;

import io.orcastrike.spi.Transport;
import java.util.regex.Pattern;

/**
 * The connection settings shared by a leader and drones in different processes.
 *
 * <p>Immutable. The caller keeps ownership of the transport.
 *
 * @param transport carries the messages
 * @param namespace keeps swarms on one transport apart
 * @param timing the protocol timing; must be the same for all participants
 */
public record Swarm(Transport transport, String namespace, ProtocolTiming timing) {
  /** The default namespace. */
  public static final String DEFAULT_NAMESPACE = "default";

  private static final Pattern NAMESPACE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /** Checks the namespace. */
  public Swarm {
    requireNamespace(namespace);
  }

  /**
   * Validates a namespace and returns it.
   *
   * @throws IllegalArgumentException if its characters or length are invalid
   */
  public static String requireNamespace(String namespace) {
    if (!NAMESPACE.matcher(namespace).matches()) {
      throw new IllegalArgumentException(
          "namespace must be 1 to 64 letters, digits, dots, underscores or hyphens, was \"%s\""
              .formatted(namespace));
    }
    return namespace;
  }

  /** Returns a swarm on the transport, with default settings. */
  public static Swarm on(Transport transport) {
    return new Swarm(transport, DEFAULT_NAMESPACE, ProtocolTiming.SWARM);
  }

  /** Returns a copy with another namespace, separate from other swarms on the transport. */
  public Swarm namespace(String name) {
    return new Swarm(transport, name, timing);
  }

  /** Returns a copy with another protocol timing. */
  public Swarm timing(ProtocolTiming times) {
    return new Swarm(transport, namespace, times);
  }
}
