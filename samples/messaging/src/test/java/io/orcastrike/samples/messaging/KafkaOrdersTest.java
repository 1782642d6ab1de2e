package io.orcastrike.samples.messaging;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Target;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.maven.RepositoryFolder;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** One real broker for all cases; the last one stops it. */
@Tag("machine")
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaOrdersTest {
  private static final KafkaOrders LEADER = new KafkaOrders();
  private static final Parameters NONE = Parameters.of(Map.of());
  private static String broker;
  private static boolean isStopped;

  @BeforeAll
  static void start() throws Exception {
    broker = LEADER.setUp(NONE).get("broker");
  }

  @AfterAll
  static void stop() throws Exception {
    if (!isStopped) {
      isStopped = true;
      LEADER.tearDown(NONE, Map.of());
    }
  }

  @Test
  void runsOnTwoDronesByCoordinates(@TempDir Path folder) throws Exception {
    String repository = publish(folder).url();
    Swarm swarm = Swarm.on(new InProcessTransport()).timeScale(0.5);
    String test = "com.acme:orders:1#" + KafkaOrders.class.getName();
    long before = ordersInBroker();
    try (var _ = Orca.drone(loader(folder.resolve("a"), repository), swarm).start();
        var _ = Orca.drone(loader(folder.resolve("b"), repository), swarm).start()) {
      RunReport report =
          Orca.test(loader(folder.resolve("leader"), repository), test)
              .on(swarm)
              .drones(2)
              .parameters(Map.of("broker", broker, "duration", "1s", "timeout", "30s"))
              .maxLag(Duration.ofHours(1))
              .start()
              .await();

      assertThat(report).isComplete().isBalanced().hasNoErrors();
      assertThat(report).step("order").count().isEqualTo(50).isEqualTo(ordersInBroker() - before);
      assertThat(report.drones()).hasSize(2);
    }
  }

  @Test
  void runsTheExampleOfTheGuideOnTwoDrones(@TempDir Path folder) throws Exception {
    AtomicLong orders = new AtomicLong();
    HttpServer shop =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (var producer = KafkaOrders.producer(Target.of(broker), Duration.ofSeconds(30));
        var page =
            DocPage.read("docs/guides/add-a-protocol.md").compileClass("OrderTest", folder)) {
      shop.createContext(
          "/orders",
          call -> {
            try (call) {
              String id = "order-" + orders.incrementAndGet();
              producer.send(new ProducerRecord<>("orders", id, id));
              call.sendResponseHeaders(202, 0);
              call.getResponseBody()
                  .write(("{\"id\": \"" + id + "\"}").getBytes(StandardCharsets.UTF_8));
            }
          });
      shop.start();
      Class<? extends LoadTest> test = page.loadClass("OrderTest").asSubclass(LoadTest.class);

      RunReport report =
          Orca.test(() -> ReflectionSupport.newInstance(test))
              .drones(2)
              .parameter("broker", broker)
              .parameter("target", "http://127.0.0.1:" + shop.getAddress().getPort())
              .maxDuration(Duration.ofSeconds(2))
              .maxLag(Duration.ofHours(1))
              .start()
              .await();

      assertThat(report).hasNoErrors();
      assertThat(report).step("confirmed").count().isPositive().isEqualTo(orders.get());
      assertThat(report.measured().count()).isEqualTo(2 * orders.get());
    } finally {
      shop.stop(0);
    }
  }

  private static MavenLoader loader(Path machine, String repository) throws Exception {
    return Machine.in(machine).loader().repository("acme", repository).build();
  }

  /** Publishes the sample with Kafka's client as its only dependency. */
  private static RepositoryFolder publish(Path folder) throws Exception {
    Path jar = folder.resolve("orders.jar");
    String[] pack = {"cf", jar.toString(), "-C", locationOf(KafkaOrders.class).toString(), "."};
    ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, pack);
    String client = "org.apache.kafka:kafka-clients:1";
    return new RepositoryFolder(folder.resolve("repository"))
        .deploy(Artifact.of(client), Files.readAllBytes(locationOf(KafkaConsumer.class)))
        .deploy(Artifact.of("com.acme:orders:1").needing(client), Files.readAllBytes(jar));
  }

  private static Path locationOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static long ordersInBroker() {
    List<TopicPartition> partitions =
        IntStream.range(0, KafkaShop.PARTITIONS)
            .mapToObj(i -> new TopicPartition("orders", i))
            .toList();
    var text = new StringDeserializer();
    try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", broker), text, text)) {
      return consumer.endOffsets(partitions).values().stream().mapToLong(Long::longValue).sum();
    }
  }

  @Test
  void receivesFirstRecordAfterStartAndReportsDeath() throws Exception {
    var death = new CompletableFuture<Throwable>();
    var listener =
        new KafkaListener(
            Target.of(broker),
            (_, value) -> {
              throw new IllegalStateException("cannot read " + value);
            },
            death::complete);
    try (var producer = KafkaOrders.producer(Target.of(broker), Duration.ofSeconds(30))) {
      producer.send(new ProducerRecord<>("confirmations", "a", "old")).get();
      listener.start("confirmations");
      producer.send(new ProducerRecord<>("confirmations", "a", "first"));

      assertThat(death.get()).hasMessage("cannot read first");
    } finally {
      listener.stop();
    }
  }

  @Test
  void skipsRecordsOfAbortedTransactions() throws Exception {
    var first = new CompletableFuture<String>();
    var listener =
        new KafkaListener(
            Target.of(broker), (_, value) -> first.complete(value), first::completeExceptionally);
    Map<String, Object> settings = Map.of("bootstrap.servers", broker, "transactional.id", "shop");
    var text = new StringSerializer();
    try (var producer = new KafkaProducer<>(settings, text, text)) {
      listener.start("confirmations");
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("confirmations", "a", "aborted")).get();
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("confirmations", "a", "committed")).get();
      producer.commitTransaction();

      assertThat(first.get()).isEqualTo("committed");
    } finally {
      listener.stop();
    }
  }

  @Test
  void dronesIgnoreEachOthersReplies() throws Exception {
    List<FakeDrone> drones = List.of(drone(broker, "30s"), drone(broker, "30s"));
    List<KafkaOrders> tests = List.of(new KafkaOrders(), new KafkaOrders());
    try {
      tests.get(0).prepare(drones.get(0));
      tests.get(1).prepare(drones.get(1));
      for (int i = 0; i < 10; i++) {
        tests.get(i % 2).buy(new FakeIteration(i / 2));
      }
      assertThat(drones).allSatisfy(drone -> assertThat(drone.counters()).isEmpty());
    } finally {
      drones.forEach(FakeDrone::close);
    }
  }

  @Test
  void refusesGivenAndAdvertisedBrokersThatAreNotPermitted() throws Exception {
    String alias = broker.replace("127.0.0.1", "localhost");
    for (String given : List.of(broker, alias)) {
      KafkaOrders test = new KafkaOrders();
      try (FakeDrone drone = drone(given, "30s").permitting(Target.of(alias))) {
        assertThatThrownBy(() -> test.prepare(drone))
            .isInstanceOf(NotPermittedException.class)
            .hasMessageEndingWith(broker);
      }
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void failsOrderWhenBrokerIsGone() throws Exception {
    KafkaOrders test = new KafkaOrders();
    try (FakeDrone drone = drone(broker, "4s")) {
      test.prepare(drone);
      stop();
      assertThatThrownBy(() -> test.buy(new FakeIteration()))
          .hasMessageStartingWith("cannot send the request with key run-1-")
          .hasCauseInstanceOf(org.apache.kafka.common.errors.TimeoutException.class);
    }
  }

  private static FakeDrone drone(String address, String timeout) {
    return new FakeDrone(Parameters.of(Map.of("timeout", timeout)), Map.of("broker", address));
  }
}
