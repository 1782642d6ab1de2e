package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.spi.Transport;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings shared by a leader and drones in different processes.
 *
 * <p>Immutable. The caller keeps ownership of the transport.
 */
public final class Swarm {
  /** The default namespace. */
  public static final String DEFAULT_NAMESPACE = "default";

  private static final Pattern NAMESPACE = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final Duration QUORUM_WITHIN = Duration.ofSeconds(60);

  private static final Duration PREPARE_WITHIN = Duration.ofMinutes(2);

  /** A drone leaves a run that has not started within an hour. */
  private static final Duration MAX_PREPARE_WITHIN = Duration.ofMinutes(50);

  private final Transport transport;
  private final String namespace;
  private final @Nullable Duration quorumWithin;
  private final Duration prepareWithin;
  private final double timeScale;
  private final OptionalInt size;

  private Swarm(
      Transport transport,
      String namespace,
      @Nullable Duration quorumWithin,
      Duration prepareWithin,
      double timeScale,
      OptionalInt size) {
    this.transport = transport;
    this.namespace = namespace;
    this.quorumWithin = quorumWithin;
    this.prepareWithin = prepareWithin;
    this.timeScale = timeScale;
    this.size = size;
  }

  /** Returns a swarm on the transport, with default settings. */
  public static Swarm on(Transport transport) {
    return new Swarm(transport, DEFAULT_NAMESPACE, null, PREPARE_WITHIN, 1, OptionalInt.empty());
  }

  /**
   * Validates a namespace and returns it.
   *
   * @throws IllegalArgumentException if its characters or length are invalid
   */
  @Experimental
  public static String requireNamespace(String namespace) {
    if (!NAMESPACE.matcher(namespace).matches()) {
      throw new IllegalArgumentException(
          "namespace must be 1 to 64 letters, digits, dots, underscores or hyphens, was \"%s\""
              .formatted(namespace));
    }
    return namespace;
  }

  /** Returns the transport, which carries the messages. */
  public Transport transport() {
    return transport;
  }

  /**
   * Returns a copy with another namespace, separate from other swarms on the transport.
   *
   * @throws IllegalArgumentException unless it is 1 to 64 letters, digits, dots, underscores or
   *     hyphens
   */
  @CheckReturnValue
  public Swarm namespace(String name) {
    return new Swarm(
        transport, requireNamespace(name), quorumWithin, prepareWithin, timeScale, size);
  }

  /** Returns the namespace. */
  public String namespace() {
    return namespace;
  }

  /**
   * Returns a copy whose leader waits this long for enough drones. The default is 60 s. The time in
   * which they {@linkplain #prepareWithin(Duration) prepare the test} does not count, for up to two
   * attempts.
   *
   * @throws IllegalArgumentException if the limit is negative
   */
  @CheckReturnValue
  public Swarm quorumWithin(Duration limit) {
    if (limit.isNegative()) {
      throw new IllegalArgumentException("quorumWithin must be >= 0, was " + limit);
    }
    return new Swarm(transport, namespace, limit, prepareWithin, timeScale, size);
  }

  /** Returns how long a leader waits for enough drones. */
  public Duration quorumWithin() {
    return quorumWithin != null
        ? quorumWithin
        : Duration.ofNanos((long) (QUORUM_WITHIN.toNanos() * timeScale));
  }

  /**
   * Returns a copy whose leader gives a drone this long to load and prepare the test. The default
   * is two minutes.
   *
   * @throws IllegalArgumentException unless the limit is positive and at most 50 minutes
   */
  @Experimental
  @CheckReturnValue
  public Swarm prepareWithin(Duration limit) {
    if (!limit.isPositive() || limit.compareTo(MAX_PREPARE_WITHIN) > 0) {
      throw new IllegalArgumentException(
          "prepareWithin must be positive and at most 50 minutes, was " + limit);
    }
    return new Swarm(transport, namespace, quorumWithin, limit, timeScale, size);
  }

  /** Returns how long a drone may take to load and prepare the test. */
  @Experimental
  public Duration prepareWithin() {
    return prepareWithin;
  }

  /**
   * Returns a copy that is known to have this many drones, as when they were started for one run. A
   * run then ends as soon as so many have refused that a quorum is impossible. By default it waits
   * for other drones.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  @CheckReturnValue
  public Swarm size(int drones) {
    if (drones < 1) {
      throw new IllegalArgumentException("size must be positive, was " + drones);
    }
    return new Swarm(
        transport, namespace, quorumWithin, prepareWithin, timeScale, OptionalInt.of(drones));
  }

  /** Returns how many drones the swarm has, if that was set. */
  public OptionalInt size() {
    return size;
  }

  /**
   * Returns a copy whose heartbeats and default timeouts are multiplied by a factor, for tests. At
   * 0.1, a lost drone is noticed ten times as fast. Leader and drones must use the same factor.
   *
   * @throws IllegalArgumentException if the factor is not positive and finite
   */
  @Experimental
  @CheckReturnValue
  public Swarm timeScale(double factor) {
    if (!(factor > 0 && Double.isFinite(factor))) {
      throw new IllegalArgumentException("timeScale must be positive and finite, was " + factor);
    }
    return new Swarm(transport, namespace, quorumWithin, prepareWithin, factor, size);
  }

  /** Returns the factor for heartbeats and default timeouts. */
  @Experimental
  public double timeScale() {
    return timeScale;
  }
}
