package io.orcastrike.samples.messaging;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.orcastrike.api.Target;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.LoggerFactory;

/** A system to test: a Kafka broker in this process, and a service that confirms orders. */
@SuppressWarnings("NullAway.Init") // start sets the fields
final class KafkaShop {
  static final int PARTITIONS = 2;

  private Path folder;
  private KafkaRaftServer server;
  private KafkaListener orders;
  private KafkaProducer<String, String> confirmations;

  /** Starts broker and service on the loopback interface, and returns the broker's address. */
  String start() throws Exception {
    folder = Files.createTempDirectory("orca-kafka");
    Properties settings = settings();
    format(settings);
    server = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
    server.startup();
    Target broker = Target.of(settings.getProperty("listeners").split(",", -1)[0]);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.toString()))) {
      admin
          .createTopics(List.of(topic(Orders.REQUESTS), topic(Orders.REPLIES)))
          .all()
          .get(60, SECONDS);
    }
    confirmations = KafkaOrders.producer(broker, Duration.ofSeconds(30));
    confirmations.partitionsFor(Orders.REQUESTS); // waits until the broker knows the topics
    confirmations.partitionsFor(Orders.REPLIES);
    orders = new KafkaListener(broker, this::confirm, KafkaShop::report);
    orders.start(Orders.REQUESTS);
    return broker.toString();
  }

  private static NewTopic topic(String name) {
    return new NewTopic(name, PARTITIONS, (short) 1);
  }

  private Properties settings() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var forClients = new ServerSocket(0, 1, loopback);
        var forController = new ServerSocket(0, 1, loopback)) {
      String broker = "127.0.0.1:" + forClients.getLocalPort();
      String controller = "127.0.0.1:" + forController.getLocalPort();
      Properties settings = new Properties();
      settings.put("node.id", "1");
      settings.put("process.roles", "broker,controller");
      settings.put("listeners", "PLAINTEXT://" + broker + ",CONTROLLER://" + controller);
      settings.put("controller.listener.names", "CONTROLLER");
      settings.put("controller.quorum.voters", "1@" + controller);
      settings.put("log.dirs", folder.resolve("data").toString());
      settings.put("log.cleaner.dedupe.buffer.size", "2097152");
      settings.put("transaction.state.log.num.partitions", "1");
      settings.put("transaction.state.log.replication.factor", "1");
      settings.put("transaction.state.log.min.isr", "1");
      settings.put("controlled.shutdown.enable", "false");
      return settings;
    }
  }

  private void format(Properties settings) throws IOException {
    Path file = folder.resolve("server.properties");
    try (OutputStream out = Files.newOutputStream(file)) {
      settings.store(out, null);
    }
    String[] command = {"format", "--cluster-id=" + Uuid.randomUuid(), "--config=" + file};
    StorageTool.execute(command, new PrintStream(OutputStream.nullOutputStream()));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the load test notices a missing reply
  private void confirm(String key, String order) {
    confirmations.send(new ProducerRecord<>(Orders.REPLIES, key, "confirmed " + order));
  }

  private static void report(Throwable failure) {
    LoggerFactory.getLogger(KafkaShop.class).error("the order service failed", failure);
  }

  /** Stops whatever has been started, and deletes the broker's files. */
  void stop() throws IOException, InterruptedException {
    if (orders != null) {
      orders.stop();
    }
    if (confirmations != null) {
      confirmations.close(Duration.ZERO);
    }
    if (server != null) {
      server.shutdown();
      server.awaitShutdown();
    }
    if (folder != null) {
      Utils.delete(folder.toFile());
    }
  }
}
