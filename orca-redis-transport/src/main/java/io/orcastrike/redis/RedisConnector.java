package io.orcastrike.redis;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ValueListOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.orcastrike.spi.RefusedException;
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
    return first(
        hosts(),
        host -> {
          HostAndPort server =
              address.place() instanceof RedisTopology.Sentinels known
                  ? reach(host, lettuce -> findMaster(lettuce, host, known.master()))
                  : host;
          return reach(server, lettuce -> open(lettuce, server));
        });
  }

  private interface Attempt<C, T> {
    T with(C candidate) throws IOException;
  }

  /** Returns the result of the first attempt that succeeds. */
  private static <C, T> T first(List<C> candidates, Attempt<C, T> attempt) throws IOException {
    List<IOException> failures = new ArrayList<>();
    for (C candidate : candidates) {
      try {
        return attempt.with(candidate);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    IOException first = failures.removeFirst();
    failures.forEach(first::addSuppressed);
    throw first;
  }

  /** Makes an attempt with each way to resolve a host's name, until one succeeds. */
  private <T> T reach(HostAndPort host, Attempt<RedisClient, T> attempt) throws IOException {
    try {
      return first(client.clientsFor(host), attempt);
    } catch (RuntimeException e) {
      // From the password supplier or the client library; a retry may succeed.
      throw new RedisReplies("Redis at " + host).explain(e);
    }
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

  /** Logs in only if the sentinel requires it, since one without users rejects a user's name. */
  private HostAndPort findMaster(RedisClient lettuce, HostAndPort sentinel, String name)
      throws IOException {
    try {
      return queryMaster(lettuce, sentinel, client.anonymous(sentinel), name);
    } catch (RefusedException _) {
      return queryMaster(lettuce, sentinel, client.uri(sentinel), name);
    }
  }

  private HostAndPort queryMaster(
      RedisClient lettuce, HostAndPort sentinel, RedisURI uri, String name) throws IOException {
    RedisReplies replies = new RedisReplies("the sentinel at " + sentinel);
    StatefulRedisConnection<String, String> connection =
        replies.awaitConnection(
            () -> lettuce.connectAsync(StringCodec.UTF8, uri), timing.connecting());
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

  private RedisConnection open(RedisClient lettuce, HostAndPort host) throws IOException {
    RedisReplies replies = new RedisReplies("Redis at " + host);
    StatefulRedisConnection<String, byte[]> publishing =
        replies.awaitConnection(
            () -> lettuce.connectAsync(RedisConnection.CODEC, client.uri(host)),
            timing.connecting());
    StatefulRedisPubSubConnection<String, byte[]> receiving;
    try {
      receiving =
          replies.awaitConnection(
              () -> lettuce.connectPubSubAsync(RedisConnection.CODEC, client.uri(host)),
              timing.connecting());
    } catch (IOException | RuntimeException e) {
      RedisConnection.closeAsync(publishing);
      throw e;
    }
    RedisConnection link = new RedisConnection(publishing, receiving, replies, timing);
    try {
      link.check();
      return link;
    } catch (IOException e) {
      link.close();
      throw e;
    }
  }
}
