package io.orcastrike.samples.messaging;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.Replies;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Sends orders to one Kafka topic, and times each until its confirmation arrives in another. */
@SuppressWarnings("NullAway.Init") // prepare sets the fields
public final class KafkaOrders implements LoadTest {
  private @Nullable KafkaShop ownShop;
  private Replies<String, String> replies;
  private KafkaProducer<String, String> producer;
  private Duration timeout;
  private String runId;
  private String keyPrefix;

  @Override
  public Plan plan(Parameters parameters) {
    return Orders.plan("orders over Kafka", parameters, this::buy);
  }

  /**
   * Takes the given broker, or starts one in this process, which only drones of this host reach.
   */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws Exception {
    String given = parameters.text("broker", "");
    if (!given.isEmpty()) {
      return Map.of("broker", given);
    }
    ownShop = new KafkaShop();
    return Map.of("broker", ownShop.start());
  }

  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) throws Exception {
    if (ownShop != null) {
      ownShop.stop();
    }
  }

  @Override
  public void prepare(DroneContext drone) throws IOException {
    Target broker = Orders.permittedBroker(drone);
    timeout = Orders.timeout(drone.parameters());
    runId = drone.runId();
    keyPrefix = runId + "-" + drone.droneId() + "-";
    replies = new Replies<>(drone, Orders.REPLIES);
    KafkaListener listener = new KafkaListener(broker, this::receive, replies::listenerFailed);
    drone.closeAtEnd(listener::stop);
    listener.brokersOf(Orders.REQUESTS, Orders.REPLIES).forEach(drone::requirePermitted);
    listener.start(Orders.REPLIES);
    producer = producer(broker, timeout.dividedBy(2)); // gives up first, and says why
    drone.closeAtEnd(() -> producer.close(Duration.ofSeconds(1)));
    producer.partitionsFor(Orders.REQUESTS); // so that the first order need not wait for metadata
  }

  /** Every drone reads the whole topic, and skips the replies to the run's other drones. */
  private void receive(@Nullable String key, @Nullable String value) {
    if (key == null || key.startsWith(keyPrefix) || !key.startsWith(runId)) {
      replies.deliver(key, value == null ? "" : value);
    }
  }

  void buy(Iteration it) throws Exception {
    String key = keyPrefix + it.number();
    String order = "order " + it.number();
    String reply =
        replies.step(it, "order").timeout(timeout).after(() -> send(key, order)).await(key);
    it.require("the order is confirmed", reply.equals("confirmed " + order));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the failure
  private void send(String key, String order) {
    Callback onAcknowledgement =
        (_, failure) -> {
          if (failure != null) {
            replies.fail(key, failure);
          }
        };
    producer.send(new ProducerRecord<>(Orders.REQUESTS, key, order), onAcknowledgement);
  }

  static KafkaProducer<String, String> producer(Target broker, Duration timeout) {
    int millis = Math.toIntExact(timeout.toMillis());
    Map<String, Object> settings =
        Map.ofEntries(
            Map.entry("bootstrap.servers", broker.toString()),
            Map.entry("linger.ms", 0),
            Map.entry("max.block.ms", millis),
            Map.entry("request.timeout.ms", millis),
            Map.entry("delivery.timeout.ms", millis));
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}
