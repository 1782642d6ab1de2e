package io.orcastrike.redis;

import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Finds the server that messages go through now, and connects to it. */
final class RedisConnector {
  private final RedisAddress address;
  private final RedisTimeouts timing;
  private final LettuceClient client;
  private final SrvLookup lookup;

  RedisConnector(RedisAddress address, RedisTimeouts timing, LettuceClient client) {
    this.address = address;
    this.timing = timing;
    this.client = client;
    this.lookup = new SrvLookup(address.dns(), timing);
  }

  /**
   * Connects to the first usable server.
   *
   * @throws IOException if there is none; the first reason, with the others suppressed
   */
  RedisConnection connect() throws IOException {
    List<IOException> failures = new ArrayList<>();
    for (HostAndPort host : hosts()) {
      try {
        return address.place() instanceof RedisTopology.Sentinels known
            ? open(queryMaster(host, known.master()))
            : open(host);
      } catch (IOException e) {
        failures.add(e);
      } catch (RuntimeException e) {
        // From the password supplier or the client library; a retry may succeed.
        failures.add(new RedisReplies("Redis at " + host).explain(e));
      }
    }
    IOException first = failures.removeFirst();
    failures.forEach(first::addSuppressed);
    throw first;
  }

  private List<HostAndPort> hosts() throws IOException {
    return switch (address.place()) {
      case RedisTopology.Standalone one -> List.of(one.host());
      case RedisTopology.Service service -> lookup.hosts(service.name());
      case RedisTopology.Sentinels sentinels -> shuffled(sentinels.hosts());
      case RedisTopology.Cluster cluster -> shuffled(cluster.hosts());
    };
  }

  /**
   * Shuffles the hosts to spread drones over a cluster, whose servers forward messages to each
   * other.
   */
  private static List<HostAndPort> shuffled(List<HostAndPort> hosts) {
    List<HostAndPort> shuffled = new ArrayList<>(hosts);
    Collections.shuffle(shuffled);
    return shuffled;
  }

  private HostAndPort queryMaster(HostAndPort sentinel, String name) throws IOException {
    RedisReplies replies = new RedisReplies("the sentinel at " + sentinel);
    StatefulRedisConnection<String, String> connection =
        replies.awaitConnection(
            () -> client.lettuce().connectAsync(StringCodec.UTF8, client.sentinel(sentinel)),
            timing.connecting());
    try {
      List<String> master = replies.await(master(connection, name), timing.answer());
      if (master.size() != 2) {
        throw new IOException(
            "the sentinel at %s has no master named \"%s\"".formatted(sentinel, name));
      }
      return new HostAndPort(master.get(0), Integer.parseInt(master.get(1)));
    } finally {
      RedisConnection.closeAsync(connection);
    }
  }

  private CompletionStage<List<String>> master(
      StatefulRedisConnection<String, String> connection, String name) {
    return connection
        .async()
        .dispatch(
            CommandType.SENTINEL,
            new ValueListOutput<>(StringCodec.UTF8),
            new CommandArgs<>(StringCodec.UTF8).add("get-master-addr-by-name").add(name));
  }

  private RedisConnection open(HostAndPort host) throws IOException {
    RedisReplies replies = new RedisReplies("Redis at " + host);
    StatefulRedisConnection<String, byte[]> publishing =
        replies.awaitConnection(
            () -> client.lettuce().connectAsync(RedisConnection.CODEC, client.uri(host)),
            timing.connecting());
    StatefulRedisPubSubConnection<String, byte[]> receiving;
    try {
      receiving =
          replies.awaitConnection(
              () -> client.lettuce().connectPubSubAsync(RedisConnection.CODEC, client.uri(host)),
              timing.connecting());
    } catch (IOException | RuntimeException e) {
      RedisConnection.closeAsync(publishing);
      throw e;
    }
    RedisConnection link =
        new RedisConnection(
            publishing,
            receiving,
            !(address.place() instanceof RedisTopology.Cluster),
            replies,
            timing);
    try {
      link.check();
      return link;
    } catch (IOException e) {
      link.close();
      throw e;
    }
  }
}
