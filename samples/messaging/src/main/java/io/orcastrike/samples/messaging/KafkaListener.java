package io.orcastrike.samples.messaging;

import io.orcastrike.api.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads the newly committed records of all partitions of a topic on its own thread. It needs no
 * group.
 */
final class KafkaListener {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Thread thread = Thread.ofPlatform().name("kafka-listener").unstarted(this::listen);
  private final Target broker;
  private final KafkaConsumer<String, String> consumer;
  private final BiConsumer<String, String> onRecord;
  private final Consumer<Throwable> onDeath;

  KafkaListener(Target broker, BiConsumer<String, String> onRecord, Consumer<Throwable> onDeath) {
    this.broker = broker;
    this.onRecord = onRecord;
    this.onDeath = onDeath;
    Map<String, Object> settings =
        Map.ofEntries(
            Map.entry("bootstrap.servers", broker.toString()),
            Map.entry("allow.auto.create.topics", false),
            // By default, a reply would count even if its transaction is aborted.
            Map.entry("isolation.level", "read_committed"));
    consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /** Returns the brokers that hold the topics, which may be others than the one that was asked. */
  List<Target> brokersOf(String... topics) throws IOException {
    List<Target> brokers = new ArrayList<>();
    for (String topic : topics) {
      for (PartitionInfo partition : partitionsOf(topic)) {
        for (Node node : partition.replicas()) {
          if (!node.isEmpty()) {
            brokers.add(new Target(node.host(), node.port()));
          }
        }
      }
    }
    return brokers;
  }

  private List<PartitionInfo> partitionsOf(String topic) throws IOException {
    try {
      List<PartitionInfo> partitions = consumer.partitionsFor(topic, TIMEOUT);
      if (partitions.isEmpty()) {
        throw new IOException("Kafka at %s has no topic %s; create it".formatted(broker, topic));
      }
      return partitions;
    } catch (TimeoutException e) {
      throw new IOException("no answer from Kafka at %s; is it running?".formatted(broker), e);
    }
  }

  /** Starts reading. Every record that is written after this method returns is read. */
  void start(String topic) throws IOException {
    List<TopicPartition> partitions =
        partitionsOf(topic).stream().map(p -> new TopicPartition(topic, p.partition())).toList();
    consumer.assign(partitions);
    consumer.seekToEnd(partitions);
    // Seeking is lazy. Without this, the end would be looked up after the first replies.
    partitions.forEach(partition -> consumer.position(partition, TIMEOUT));
    thread.start();
  }

  private void listen() {
    try {
      while (true) {
        consumer.poll(TIMEOUT).forEach(each -> onRecord.accept(each.key(), each.value()));
      }
    } catch (WakeupException _) {
      // stop() was called
    } catch (RuntimeException | Error e) {
      onDeath.accept(e);
    }
  }

  void stop() throws InterruptedException {
    consumer.wakeup();
    thread.join(TIMEOUT.toMillis());
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }
}
