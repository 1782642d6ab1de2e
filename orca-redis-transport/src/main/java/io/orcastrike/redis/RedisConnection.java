package io.orcastrike.redis;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.GenericMapOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.RedisPubSubListener;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.orcastrike.api.internal.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Two connections to one server: one to publish, one to receive. Never repaired, only replaced. */
final class RedisConnection implements AutoCloseable {
  static final RedisCodec<String, byte[]> CODEC =
      RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE);

  /** With this many bytes unacknowledged, a reply may be late. */
  private static final int BACKLOG_BYTES = 256 * 1024;

  private final StatefulRedisConnection<String, byte[]> publishing;
  private final StatefulRedisPubSubConnection<String, byte[]> receiving;
  private final RedisReplies answers;
  private final RedisTimeouts timing;
  private final AtomicInteger bytesInFlight = new AtomicInteger();

  RedisConnection(
      StatefulRedisConnection<String, byte[]> publishing,
      StatefulRedisPubSubConnection<String, byte[]> receiving,
      RedisReplies answers,
      RedisTimeouts timing) {
    this.publishing = publishing;
    this.receiving = receiving;
    this.answers = answers;
    this.timing = timing;
    publishing.setTimeout(timing.answerBehindMessage());
    receiving.setTimeout(timing.answerBehindMessage());
  }

  /** Registers listeners for messages and disconnects. */
  void addListeners(RedisPubSubListener<String, byte[]> messages, Runnable ended) {
    RedisConnectionStateListener listener =
        new RedisConnectionStateListener() {
          @Override
          public void onRedisDisconnected(RedisChannelHandler<?, ?> connection) {
            ended.run();
          }
        };
    receiving.addListener(messages);
    for (StatefulConnection<?, ?> connection : List.of(publishing, receiving)) {
      connection.addListener(listener);
    }
  }

  CompletionStage<Long> publish(String channel, byte[] message) {
    CompletionStage<Long> sent = publishing.async().publish(channel, message);
    LettuceClient.releaseThread();
    bytesInFlight.addAndGet(message.length);
    return sent.whenComplete((_, _) -> bytesInFlight.addAndGet(-message.length));
  }

  /** Subscribes to channels. One command for each, since only the first of several is confirmed. */
  void subscribe(Collection<String> channels) throws IOException {
    List<CompletionStage<Void>> confirmed = new ArrayList<>();
    for (String channel : channels) {
      confirmed.add(receiving.async().subscribe(channel));
    }
    LettuceClient.releaseThread();
    for (CompletionStage<Void> one : confirmed) {
      answers.await(one, timing.answerBehindMessage());
    }
  }

  void unsubscribe(String channel) {
    // No need to wait: late messages have no reader.
    var _ = receiving.async().unsubscribe(channel);
    LettuceClient.releaseThread();
  }

  /**
   * Checks that both connections are alive.
   *
   * @throws IOException if one does not reply, or this is a replica outside a cluster; messages
   *     published to such a replica silently fail to reach the other servers
   */
  void check() throws IOException {
    CompletionStage<Map<String, Object>> hello = hello();
    CompletionStage<String> pong = receiving.async().ping();
    boolean isBehind = bytesInFlight.get() >= BACKLOG_BYTES;
    Duration timeout = isBehind ? timing.answerBehindMessage() : timing.answer();
    Map<String, Object> server = answers.await(hello, timeout);
    answers.await(pong, timing.answerBehindMessage());
    if (!text(server, "role").equals("master") && !text(server, "mode").equals("cluster")) {
      throw answers.replica();
    }
  }

  /** Returns the server's version. */
  String version() throws IOException {
    return text(answers.await(hello(), timing.answer()), "version");
  }

  private static String text(Map<String, Object> hello, String field) {
    return hello.get(field) instanceof byte[] text
        ? new String(text, StandardCharsets.US_ASCII)
        : "unknown";
  }

  RedisAsyncCommands<String, byte[]> commands() {
    return publishing.async();
  }

  /** Sends HELLO, the only command that reports the role and is allowed for every user. */
  private CompletionStage<Map<String, Object>> hello() {
    return publishing
        .async()
        .dispatch(
            CommandType.HELLO, new GenericMapOutput<>(CODEC), new CommandArgs<>(CODEC).add(3));
  }

  @Override
  public void close() {
    CompletableFuture<Boolean> closed =
        CompletableFuture.allOf(publishing.closeAsync(), receiving.closeAsync())
            .handle((_, _) -> true);
    Waits.completeAfter(TimeUnit.SECONDS.toNanos(1), closed, false).join();
  }

  static void closeAsync(StatefulConnection<?, ?> connection) {
    var _ = connection.closeAsync();
  }
}
