package io.orcastrike.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.maven.MavenLoader;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A STOMP broker in a process of its own, which listens on loopback and writes to one folder. */
final class Broker {
  private static final String ARTEMIS_VERSION = "2.57.0";

  final int port = FreePort.find();
  private final Path folder;
  private final Path log;
  private final List<Process> processes = new ArrayList<>();
  private Callable<Counts> counts;

  /** The broker's own totals since its start. */
  record Counts(long connections, long messages, long acknowledged) {}

  Broker(Path folder) {
    this.folder = folder;
    this.log = folder.resolve("broker.log");
  }

  void startSpring() throws Exception {
    startJava(System.getProperty("java.class.path"), SpringBroker.class.getName());
  }

  /** Starts it from source, since it needs the Netty that these tests must do without. */
  void startArtemis() throws Exception {
    List<Path> jars =
        MavenLoader.builder()
            .allowAll()
            .build()
            .libraries(
                List.of(
                    "org.apache.artemis:artemis-server:" + ARTEMIS_VERSION,
                    "org.apache.artemis:artemis-stomp-protocol:" + ARTEMIS_VERSION));
    // The loader leaves out SLF4J, which a test gets from Orca.
    URI slf4j = org.slf4j.Logger.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    startJava(
        jars.stream().map(jar -> jar + File.pathSeparator).collect(joining()) + Path.of(slf4j),
        Path.of(Broker.class.getResource("/ArtemisBroker.java").toURI()).toString());
  }

  private void startJava(String classPath, String main) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        start(
            new ProcessBuilder(
                java, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", main, "" + port),
            Map.of("CLASSPATH", classPath));
    BufferedReader out = process.inputReader(UTF_8);
    counts =
        () -> {
          process.getOutputStream().write('\n');
          process.getOutputStream().flush();
          await("its totals", out::ready);
          return new Counts(
              Long.parseLong(out.readLine()),
              Long.parseLong(out.readLine()),
              Long.parseLong(out.readLine()));
        };
    counts.call();
  }

  /** Starts Debian's RabbitMQ with a port mapper of its own, or Erlang would leave a daemon. */
  void startRabbitMq() throws Exception {
    int metrics = FreePort.find();
    Files.writeString(folder.resolve("plugins"), "[rabbitmq_web_stomp,rabbitmq_prometheus].");
    Files.writeString(
        folder.resolve("rabbitmq.conf"),
        """
        listeners.tcp = none
        stomp.listeners.tcp = none
        distribution.listener.interface = 127.0.0.1
        web_stomp.tcp.ip = 127.0.0.1
        web_stomp.tcp.port = %s
        prometheus.tcp.ip = 127.0.0.1
        prometheus.tcp.port = %s
        """
            .formatted(port, metrics));
    Map<String, String> environment =
        Map.ofEntries(
            Map.entry("HOME", folder.toString()),
            Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
            Map.entry("ERL_EPMD_PORT", "" + FreePort.find()),
            Map.entry("ERL_FLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"),
            Map.entry("RABBITMQ_DIST_PORT", "" + FreePort.find()),
            Map.entry("RABBITMQ_NODENAME", "orca@localhost"),
            Map.entry("RABBITMQ_CONF_ENV_FILE", folder + "/none"),
            Map.entry("RABBITMQ_CONFIG_FILE", folder + "/rabbitmq.conf"),
            Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", folder + "/plugins"),
            Map.entry("RABBITMQ_MNESIA_BASE", folder + "/data"),
            Map.entry("RABBITMQ_LOG_BASE", folder.toString()),
            Map.entry("RABBITMQ_LOGS", "-"),
            Map.entry("RUNNING_UNDER_SYSTEMD", "true")); // the script then becomes the broker
    // The rabbitmq-server on the PATH would change to the system's account and folders.
    for (String program : List.of("epmd", "/usr/lib/rabbitmq/bin/rabbitmq-server")) {
      start(
          new ProcessBuilder(program).redirectOutput(Redirect.appendTo(log.toFile())), environment);
    }
    await("its start", () -> Files.readString(log).contains("Server startup complete"));
    counts = () -> scrape(metrics);
  }

  private static Counts scrape(int port) throws IOException {
    try (InputStream in =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      String metrics = new String(in.readAllBytes(), UTF_8);
      return new Counts(
          sum(metrics, "rabbitmq_connections_opened_total"),
          sum(metrics, "rabbitmq_global_messages_received_total"),
          sum(metrics, "rabbitmq_global_messages_acknowledged_total"));
    }
  }

  private static long sum(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private Process start(ProcessBuilder builder, Map<String, String> environment)
      throws IOException {
    builder.environment().putAll(environment);
    builder.directory(folder.toFile()).redirectError(Redirect.appendTo(log.toFile()));
    processes.add(builder.start());
    return processes.getLast();
  }

  Counts counts() throws Exception {
    return counts.call();
  }

  /** Returns the totals once they are as expected, or after ten seconds: brokers count late. */
  Counts awaitCounts(Counts expected) throws Exception {
    holdsWithin(10, () -> counts().equals(expected));
    return counts();
  }

  private void await(String what, Callable<Boolean> condition) throws Exception {
    if (!holdsWithin(120, condition)) {
      throw new AssertionError("the broker did not report " + what + ":\n" + Files.readString(log));
    }
  }

  private boolean holdsWithin(int seconds, Callable<Boolean> condition) throws Exception {
    Instant deadline = Instant.now().plusSeconds(seconds);
    while (!condition.call()) {
      if (processes.getLast().waitFor(50, MILLISECONDS) || Instant.now().isAfter(deadline)) {
        return false;
      }
    }
    return true;
  }

  /** Kills the processes, which get no chance to say goodbye. */
  void kill() throws InterruptedException {
    while (!processes.isEmpty()) {
      Process process = processes.removeLast();
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
      process.waitFor();
    }
  }
}
