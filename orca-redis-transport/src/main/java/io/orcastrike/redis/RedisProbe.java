package io.orcastrike.redis;

import io.lettuce.core.RedisCommandExecutionException;
import io.orcastrike.api.Experimental;
import io.orcastrike.spi.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Queries the state of a Redis server, with the credentials used for the swarm. Each query takes at
 * most 2 s. A query that the user's ACL forbids returns empty; Orca does not need these
 * permissions.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class RedisProbe implements AutoCloseable {
  private static final byte[] NOTHING = {};

  private final LettuceClient client;
  private final RedisConnection link;
  private final RedisReplies answers;

  private RedisProbe(LettuceClient client, RedisConnection link, RedisReplies answers) {
    this.client = client;
    this.link = link;
    this.answers = answers;
  }

  /**
   * Connects as a transport does.
   *
   * @throws IOException if it cannot be reached or rejects this user: the message names the address
   *     and what to try
   */
  public static RedisProbe connect(RedisAddress address) throws IOException {
    LettuceClient client = new LettuceClient(address, RedisTimeouts.DEFAULT);
    try {
      RedisConnection link = new RedisConnector(address, RedisTimeouts.DEFAULT, client).connect();
      return new RedisProbe(client, link, new RedisReplies(address.toString()));
    } catch (IOException | RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /** Returns the server's version, such as 7.2.4. */
  public String version() throws IOException {
    return link.version();
  }

  /** Returns the round-trip times of {@code count} pings. */
  public List<Duration> roundTrips(int count) throws IOException {
    List<Duration> times = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long asked = System.nanoTime();
      await(link.commands().ping());
      times.add(Duration.ofNanos(System.nanoTime() - asked));
    }
    return times;
  }

  /**
   * The offset of the server's clock.
   *
   * @param ahead how far it is ahead of this machine's
   * @param within the uncertainty: half the round-trip time
   */
  @Experimental
  public record ServerClock(Duration ahead, Duration within) {}

  /** Returns the server's clock offset, from the fastest of several round trips. */
  public Optional<ServerClock> clock(int tries) throws IOException {
    @Nullable ServerClock best = null;
    for (int i = 0; i < tries; i++) {
      long asked = System.nanoTime();
      Instant here = Instant.now();
      Optional<List<byte[]>> time = ifAllowed(link.commands().time());
      if (time.isEmpty()) {
        return Optional.empty();
      }
      Duration half = Duration.ofNanos((System.nanoTime() - asked) / 2);
      Instant there =
          Instant.ofEpochSecond(number(time.get().get(0)), 1_000 * number(time.get().get(1)));
      if (best == null || half.compareTo(best.within()) < 0) {
        best = new ServerClock(Duration.between(here.plus(half), there), half);
      }
    }
    return Optional.ofNullable(best);
  }

  private static long number(byte[] digits) {
    return Long.parseLong(new String(digits, StandardCharsets.US_ASCII));
  }

  /** Returns a section of the server's INFO, as {@code name:value} lines. */
  public Optional<List<String>> info(String section) throws IOException {
    return ifAllowed(link.commands().info(section)).map(text -> text.lines().toList());
  }

  /** Returns a setting. */
  public Optional<String> setting(String name) throws IOException {
    return ifAllowed(link.commands().configGet(name))
        .flatMap(found -> Optional.ofNullable(found.get(name)));
  }

  /**
   * Returns the permissions that a role needs and the user lacks: {@code subscribe} or {@code
   * publish} with a channel. Each is tried, but nothing is published where others listen. So the
   * permission to announce is assumed; the same rule grants a leader's other permissions.
   */
  public List<String> forbidden(RedisAcl.Role role, String namespace) throws IOException {
    List<String> forbidden = new ArrayList<>();
    for (String channel : RedisAcl.received(role, namespace, "doctor")) {
      try {
        link.subscribe(Set.of(channel));
        link.unsubscribe(channel);
      } catch (IOException e) {
        requireRefusal(e);
        forbidden.add("subscribe " + channel);
      }
    }
    for (String channel : RedisAcl.published(role, namespace, "doctor")) {
      if (channel.contains("doctor") && ifAllowed(link.publish(channel, NOTHING)).isEmpty()) {
        forbidden.add("publish " + channel);
      }
    }
    return forbidden;
  }

  private <T> Optional<T> ifAllowed(CompletionStage<T> answer) throws IOException {
    try {
      return Optional.of(await(answer));
    } catch (IOException e) {
      requireRefusal(e);
      return Optional.empty();
    }
  }

  /** Rethrows the exception unless it is an error reply from the server. */
  private static void requireRefusal(IOException e) throws IOException {
    if (!(e instanceof RefusedException
        || e.getCause() instanceof RedisCommandExecutionException)) {
      throw e;
    }
  }

  private <T> T await(CompletionStage<T> answer) throws IOException {
    return answers.await(answer, RedisTimeouts.DEFAULT.answer());
  }

  @Override
  public void close() {
    link.close();
    client.close();
  }
}
