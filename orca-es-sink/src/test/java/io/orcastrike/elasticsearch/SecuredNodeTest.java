package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real server with users and TLS, which is not set up at first, and is killed at the end. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("machine")
class SecuredNodeTest {
  private static final RunReport REPORT = Deliveries.probed(SampleReports.failed());
  private static final String PASSWORD = "hush-hush";
  private static final List<String> USERS =
      List.of("writer", "blind_writer", "installer", "blind_installer", "nobody");
  private static final String ROLES =
      """
      writer:
        cluster: ['monitor']
        indices:
          - names: ['metrics-orca.*', 'logs-orca.*']
            privileges: ['auto_configure', 'create_doc']
      blind_writer:
        indices:
          - names: ['metrics-orca.*', 'logs-orca.*']
            privileges: ['auto_configure', 'create_doc']
      installer:
        cluster: ['manage_index_templates', 'monitor']
      blind_installer:
        cluster: ['manage_index_templates']
      nobody:
        cluster: []
      """;

  @TempDir private static Path folder;
  private static Certificate certificate;
  private static ElasticsearchNode node;
  private final List<String> problems = new ArrayList<>();
  private ElasticsearchSink sink;

  @BeforeAll
  static void start() throws Exception {
    certificate = Certificate.make(folder, "node");
    StringBuilder users = new StringBuilder("admin:" + PASSWORD + "\n");
    StringBuilder roles = new StringBuilder("superuser:admin\n");
    for (String user : USERS) {
      roles.append(user).append(':').append(user).append('\n');
      users.append(user).append(':').append(PASSWORD).append('\n');
    }
    node =
        ElasticsearchNode.start(
            "https",
            Map.of(
                "xpack.security.enabled", "true",
                "xpack.security.autoconfiguration.enabled", "false",
                "xpack.security.http.ssl.enabled", "true",
                "xpack.security.http.ssl.key", "node.key",
                "xpack.security.http.ssl.certificate", "node.pem"),
            Map.of(
                "node.key", certificate.key(),
                "node.pem", Files.readAllBytes(certificate.pem()),
                "users", bytes(users.toString()),
                "users_roles", bytes(roles.toString()),
                "roles.yml", bytes(ROLES)),
            SecuredNodeTest::asAdmin);
  }

  private static RestApi asAdmin(RestApi api) {
    try {
      String pair = Base64.getEncoder().encodeToString(bytes("admin:" + PASSWORD));
      return api.trusting(certificate.ofClient()).as("Basic " + pair);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  private static ElasticsearchAddress as(String user) {
    return ElasticsearchAddress.at(node.url().toString())
        .trusting(certificate.pem())
        .user(user, PASSWORD);
  }

  @Test
  @Order(1)
  void writesNothingBeforeSetUpAndEverythingAfterIt() throws Exception {
    String namespace = Deliveries.namespace();
    assertThatThrownBy(() -> sink(as("writer"), namespace, () -> {}).check())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("run orca es setup");
    deliver(
        sink(
            as("writer"),
            namespace,
            () -> {
              JsonNode streams = node.api().get("/_resolve/index/*-orca.*-*");
              assertThat(streams.get("data_streams")).isEmpty();
              assertThat(streams.get("indices")).isEmpty();
              install(as("installer"));
            }));
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).contains("0 documents", "run orca es setup", "no results are lost");
    assertEverythingIsThere(namespace);
  }

  @Test
  @Order(2)
  void setupReportsRequiredPrivilege() {
    assertThatThrownBy(() -> ElasticsearchSetup.of(as("writer")).install())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("denied access")
        .hasMessageContaining("manage_index_templates")
        .hasMessageContaining("docs/guides/elasticsearch.md")
        .message()
        .doesNotContain(PASSWORD);
  }

  @Test
  @Order(3)
  void writesWithTheLeastPrivileges() throws Exception {
    String namespace = Deliveries.namespace();
    sink(as("writer"), namespace, () -> {}).check();
    deliver(sink(as("writer"), namespace, () -> {}));
    assertThat(problems).isEmpty();
    assertThat(sink.delivery().text()).endsWith(" documents");
    assertEverythingIsThere(namespace);
    assertThat(setUp("installer", "90d").warnings()).isEmpty();
  }

  @Test
  @Order(4)
  void reportsMissingPrivileges() {
    deliverUntilInterrupted(as("nobody"));
    assertThat(sink.delivery().text())
        .startsWith("0 documents")
        .contains("denied access", "nobody", "docs/guides/elasticsearch.md")
        .doesNotContain(PASSWORD);
  }

  @Test
  @Order(5)
  void reportsWrongPassword() {
    ElasticsearchAddress wrong = as("writer").user("writer", "no-such-password");
    assertThatThrownBy(() -> sink(wrong, "wrong", () -> {}).check())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("rejected the credentials (401)")
        .message()
        .doesNotContain("no-such-password");
    deliverUntilInterrupted(wrong);
    assertThat(sink.delivery().text())
        .startsWith("0 documents")
        .contains("rejected the credentials (401)");
  }

  @Test
  @Order(6)
  void reportsUntrustedCertificate() throws Exception {
    ElasticsearchAddress strange =
        ElasticsearchAddress.at(node.url().toString()).user("writer", PASSWORD);
    Path other = Certificate.make(folder, "other").pem();
    for (ElasticsearchAddress wrong : List.of(strange, strange.trusting(other))) {
      assertThatThrownBy(() -> sink(wrong, "wrong", () -> {}).check())
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("TLS failed", "specify the CA certificate file");
    }
  }

  @Test
  @Order(7)
  void reportsPlainHttpToTlsServer() {
    String plain = node.url().toString().replace("https:", "http:");
    assertThatThrownBy(() -> sink(ElasticsearchAddress.at(plain), "wrong", () -> {}).check())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(plain);
  }

  @Test
  @Order(8)
  void waitsWhileAnIndexIsReadOnly() throws Exception {
    String namespace = Deliveries.namespace();
    deliver(sink(as("writer"), namespace, () -> {}));
    String swarm = "/metrics-orca.swarm-" + namespace;
    node.api().post(swarm + "/_rollover", "");
    block(swarm, true);
    RunReport other = Deliveries.anotherRun(REPORT);
    deliver(sink(as("writer"), namespace, () -> block(swarm, false)), other);
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).contains("rejects writes", "remove the index block");
    assertThat(node.api().documents(swarm.substring(1))).hasSize(4);
  }

  @Test
  @Order(9)
  void namesWhatARunBeforeTheSetupCreatedAndItsRepair() throws Exception {
    // A full Elasticsearch has such a template.
    node.api()
        .put(
            "/_index_template/metrics",
            """
            {"index_patterns": ["metrics-*-*", "logs-*-*"], "priority": 100, "data_stream": {},
             "template": {"mappings": {"dynamic_templates": [{"numbers":
               {"match_mapping_type": "double", "mapping": {"type": "float", "index": false}}}]}}}
            """);
    node.api().delete("/_index_template/orca-*");
    deliver(sink(as("blind_writer"), "early", () -> {}));
    assertThat(sink.delivery().text()).endsWith("the index templates were not checked (403)");

    List<String> warnings = install(as("installer")).warnings();

    // Serverless has no cluster state, and is asked for the mappings instead.
    assertThat(node.api().get(ExistingStreams.MAPPINGS).properties())
        .anyMatch(index -> index.getKey().contains("-early-"))
        .anyMatch(index -> !index.getKey().contains("-early-"))
        .allMatch(
            index ->
                index.getKey().contains("-early-")
                    == (index.getValue().findValue("fractions") == null));
    assertThat(warnings).hasSize(3);
    assertThat(warnings.get(0)).contains("wrong mapping").contains(new DataStreams("early").all());
    assertThat(warnings.get(2)).contains("without a time limit, not for 90d");
    requests(warnings.get(0), "POST ").forEach(path -> node.api().post(path, ""));
    assertThat(install(as("installer")).warnings()).isEqualTo(warnings.subList(1, 3));
    requests(warnings.get(1), "DELETE ").forEach(node.api()::delete);
    assertThat(install(as("installer")).warnings()).isEqualTo(warnings.subList(2, 3));
    deliver(sink(as("writer"), "early", () -> {}));
    assertEverythingIsThere("early");
    String byRun = "{\"runs\": {\"terms\": {\"field\": \"orca.run.id\"}}}";
    assertThat(node.api().aggregate("metrics-orca.summary-early", byRun).findValuesAsText("key"))
        .containsExactly(REPORT.info().runId());
  }

  private static List<String> requests(String warning, String method) {
    return warning.lines().skip(1).map(line -> line.strip().substring(method.length())).toList();
  }

  @Test
  @Order(10)
  void neverShortensARetentionButKeepsTheTemplatesAsTheyAreSet() throws Exception {
    List<String> warnings = setUp("installer", "36h").warnings();

    assertThat(warnings)
        .filteredOn(warning -> warning.contains("for 90d, not for 36h"))
        .isNotEmpty()
        .allMatch(warning -> warning.endsWith("/_lifecycle {\"data_retention\":\"36h\"}"));
    assertThat(install(as("installer")).retention()).contains("36h");
    assertThat(retentions("/_index_template/orca-*")).containsExactly("36h", "36h");
    assertThat(retentions("/_cluster/state/metadata/*-orca.*")).containsOnly("90d");
  }

  @Test
  @Order(11)
  void extendsNothingWithAnAccountThatCannotSeeTheDataStreams() throws Exception {
    assertThatThrownBy(() -> setUp("blind_installer", "730d")).hasMessageContaining("monitor");
    assertThat(retentions("/_index_template/orca-*")).containsOnly("36h");
    assertThat(setUp("blind_installer", "36h").warnings())
        .singleElement()
        .asString()
        .contains("cannot check", "monitor");
  }

  @Test
  @Order(12)
  void failsAsLongAsADataStreamKeepsAShorterRetention() {
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> setUp("installer", "730d"))
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll(
              "for 90d, not for 730d", "PUT /_data_stream/", "{\"data_retention\":\"730d\"}");
    }
  }

  private static ElasticsearchSetup.Result setUp(String user, String retention) throws IOException {
    return ElasticsearchSetup.of(as(user)).retention(retention).install();
  }

  private static List<String> retentions(String path) {
    return node.api().get(path).findValuesAsText("data_retention");
  }

  @Test
  @Order(13)
  void resumesAfterServerRestart() throws Exception {
    String namespace = Deliveries.namespace();
    List<RecordedInterval> recorded = Deliveries.recorded(REPORT);
    ElasticsearchSink killed = sink(as("admin"), namespace, node::restart);
    try (killed) {
      killed.started(REPORT.info());
      killed.recorded(recorded.get(0));
      killed.progressed(SampleReports.progress(REPORT, 10));
      node.kill();
      for (RecordedInterval interval : recorded.subList(1, recorded.size())) {
        killed.recorded(interval);
      }
      killed.ended(REPORT);
    }
    assertThat(problems.get(0)).contains("retries automatically").doesNotStartWith("0 documents");
    assertEverythingIsThere(namespace);
  }

  private static void block(String stream, boolean blocked) {
    node.api().put(stream + "/_settings", "{\"index.blocks.write\":%s}".formatted(blocked));
  }

  private static ElasticsearchSetup.Result install(ElasticsearchAddress server) {
    try {
      return ElasticsearchSetup.of(server).install();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private ElasticsearchSink sink(ElasticsearchAddress server, String namespace, Runnable fix) {
    sink =
        ElasticsearchSink.to(server)
            .namespace(namespace)
            .pause(
                _ -> {
                  problems.add(sink.delivery().text());
                  if (problems.size() == 1) {
                    fix.run();
                  }
                  assertThat(problems).hasSizeLessThan(200);
                  Thread.onSpinWait();
                })
            .build();
    return sink;
  }

  private void deliver(ElasticsearchSink to) throws Exception {
    deliver(to, REPORT);
  }

  private void deliver(ElasticsearchSink to, RunReport report) throws Exception {
    Deliveries.deliver(to, report);
    assertThat(to.delivery().complete()).as(to.delivery().text()).isTrue();
  }

  private void deliverUntilInterrupted(ElasticsearchAddress server) {
    sink =
        ElasticsearchSink.to(server)
            .pause(
                _ -> {
                  throw new InterruptedException();
                })
            .build();
    assertThatThrownBy(() -> Deliveries.deliver(sink, REPORT))
        .isInstanceOf(InterruptedException.class);
  }

  private void assertEverythingIsThere(String namespace) {
    int there = 0;
    for (String stream : new DataStreams(namespace).all()) {
      there += node.api().documents(stream).size();
    }
    assertThat(sink.delivery().text()).startsWith(there + " documents");
    assertThat(node.api().documents("metrics-orca.swarm-" + namespace)).hasSize(2);
    assertThat(node.api().documents("metrics-orca.series-" + namespace))
        .hasSize(2 * REPORT.drones().size() * Series.documents(REPORT));
    assertThat(node.api().documents("logs-orca.event-" + namespace, "event.action:run-ended"))
        .hasSize(1);
  }
}
