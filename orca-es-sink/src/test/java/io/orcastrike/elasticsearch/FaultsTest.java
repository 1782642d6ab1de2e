package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how a sink handles and reports server faults, and that it loses no data. */
@Timeout(120)
@Tag("slow")
class FaultsTest {
  private static final RunReport REPORT = SampleReports.failed();
  private static final int MAX_PAUSES = 50;

  /** What a server has in the end that was well all the time. */
  private static Map<String, JsonNode> everything;

  @TempDir Path folder;
  private final List<String> problems = new ArrayList<>();
  private FaultyElasticsearch server;
  private ElasticsearchSink sink;

  @BeforeAll
  static void deliverToAServerThatIsWell() throws Exception {
    try (FaultyElasticsearch well = FaultyElasticsearch.start()) {
      Deliveries.deliver(ElasticsearchSink.to(ElasticsearchAddress.at(well.url())).build(), REPORT);
      everything = well.documents();
    }
  }

  @BeforeEach
  void start() throws IOException {
    server = FaultyElasticsearch.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  static Stream<Arguments> wholeFaults() {
    return Stream.of(
        arguments(
            Fault.error(401, "security_exception", "unable to authenticate user [orca]"),
            List.of("rejected the credentials", "401", "check the user and password")),
        arguments(
            Fault.error(403, "security_exception", "action [x] is unauthorized for user [orca]"),
            List.of("denied access", "unauthorized for user [orca]", "privileges")),
        arguments(
            Fault.error(429, "es_rejected_execution_exception", "rejected execution of bulk"),
            List.of("is busy", "rejected execution of bulk", "retries automatically")),
        arguments(
            Fault.error(503, "cluster_block_exception", "state not recovered"),
            List.of("is not ready", "503", "state not recovered", "retries automatically")),
        arguments(Fault.html(401), List.of("rejected the credentials", "401")),
        arguments(Fault.html(403), List.of("denied access", "403")),
        arguments(Fault.html(429), List.of("is busy", "429")),
        arguments(Fault.html(503), List.of("behind its proxy", "503", "retries automatically")),
        arguments(
            Fault.html(200), List.of("does not appear to be Elasticsearch", "check the address")),
        arguments(
            Fault.openSearch(),
            List.of("is not Elasticsearch 8 or 9 (406, Content-Type header [x] is not")),
        arguments(
            Fault.otherProgram(),
            List.of("does not appear to be Elasticsearch", "check the address")));
  }

  @ParameterizedTest
  @MethodSource("wholeFaults")
  void reportsFaultAndRecoversOnceFixed(Fault fault, List<String> words) throws Exception {
    server.next(fault);
    deliver();
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).contains(words).contains("the rest pending");
    assertEverythingIsThereOnce();
  }

  @ParameterizedTest
  @MethodSource("wholeFaults")
  void reportsFaultPresentAtStart(Fault fault, List<String> words) throws Exception {
    server.everywhere(fault);
    if (fault.status() == 403 && fault.product()) {
      newSink().check(); // a user who may not check the setup can still write
    } else {
      assertThatThrownBy(() -> newSink().check())
          .isInstanceOf(IOException.class)
          .message()
          .contains(words);
    }
    deliver();
    assertThat(problems.get(0)).contains(words);
    assertEverythingIsThereOnce();
  }

  @Test
  void writesNothingBeforeTheServerIsSetUp() throws Exception {
    server.setUp(false);
    assertThatThrownBy(() -> newSink().check()).hasMessageContaining("run orca es setup");
    deliver(() -> assertThat(server.documents()).isEmpty());
    assertThat(problems.get(0)).contains("0 documents", "orca es setup", "no results are lost");
    assertEverythingIsThereOnce();
  }

  static Stream<Arguments> itemFaults() {
    return Stream.of(
        arguments(
            429, "es_rejected_execution_exception", "queue full", List.of("is busy", "queue full")),
        arguments(
            429,
            "cluster_block_exception",
            "disk usage exceeded flood-stage watermark",
            List.of("out of disk space", "flood-stage", "retries automatically")),
        arguments(
            403,
            "cluster_block_exception",
            "FORBIDDEN/8/index write (api)",
            List.of("rejects writes", "index write (api)", "remove the index block")),
        arguments(
            403,
            "security_exception",
            "unauthorized for API key",
            List.of("denied access", "unauthorized for API key")),
        arguments(404, "index_not_found_exception", "no such index", List.of("run orca es setup")),
        arguments(
            503,
            "unavailable_shards_exception",
            "primary shard is not active",
            List.of("is not ready", "primary shard is not active")));
  }

  @ParameterizedTest
  @MethodSource("itemFaults")
  void retriesOnlyFailedDocuments(int status, String type, String reason, List<String> words)
      throws Exception {
    server.ofItem(new Fault.OfItem(FaultsTest::isOfASwarm, status, type, reason));
    deliver();
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).contains(words).doesNotStartWith("0 documents");
    assertThat(server.sizes().get(1)).isLessThan(server.sizes().get(0));
    assertEverythingIsThereOnce();
  }

  private static boolean isOfASwarm(JsonNode document) {
    return document.at("/event/dataset").asText().equals("orca.swarm");
  }

  @Test
  void savesPermanentlyRejectedDocuments() throws Exception {
    server.ofItem(
        new Fault.OfItem(
            FaultsTest::isOfASwarm,
            400,
            "document_parsing_exception",
            "[1:99] failed to parse field [orca.users.active] of type [long]"));
    deliver();
    assertThat(problems).isEmpty();
    assertThat(server.documents()).hasSize(everything.size() - 2);
    assertThat(sink.delivery().complete()).isFalse();
    assertThat(sink.delivery().text())
        .contains(", 2 rejected: ", "failed to parse field [orca.users.active]")
        .doesNotContain("pending");
    List<String> lines = Files.readAllLines(folder.resolve("elasticsearch-refused.ndjson"));
    assertThat(lines).hasSize(2);
    for (String line : lines) {
      JsonNode kept = new ObjectMapper().readTree(line);
      assertThat(kept.get("reason").asText()).contains("failed to parse field");
      String key = kept.get("stream").asText() + "/" + kept.get("id").asText();
      JsonNode document = new ObjectMapper().readTree(kept.get("document").asText());
      assertThat(document).isEqualTo(everything.get(key));
    }
  }

  @Test
  void countsRejectedDocumentsThatCannotBeSaved() throws Exception {
    folder = Files.writeString(folder.resolve("file"), "no folder");
    server.ofItem(new Fault.OfItem(FaultsTest::isOfASwarm, 400, "mapper_exception", "no"));
    deliver();
    assertThat(problems).isEmpty();
    assertThat(sink.delivery().text()).contains(", 2 rejected: ");
    assertThat(server.documents()).hasSize(everything.size() - 2);
  }

  @Test
  void splitsBatchWhenRequestIsTooLarge() throws Exception {
    server.maxBytes(60_000);
    deliver();
    assertThat(problems).isEmpty();
    assertThat(server.sizes()).hasSizeGreaterThan(2);
    assertEverythingIsThereOnce();
  }

  @Test
  void rejectsSingleOversizedDocument() throws Exception {
    server.maxBytes(
        everything.values().stream()
            .mapToInt(each -> each.toString().length())
            .max()
            .orElseThrow());
    deliver();
    assertThat(sink.delivery().text()).contains("rejected", "http.max_content_length");
    assertThat(server.documents()).isNotEmpty().hasSizeLessThan(everything.size());
    List<String> lines = Files.readAllLines(folder.resolve("elasticsearch-refused.ndjson"));
    assertThat(lines).hasSize(everything.size() - server.documents().size());
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    server.close();
    deliverUntilInterrupted();
    assertThat(sink.delivery().text()).startsWith("0 documents").contains("cannot be reached");
    assertThatThrownBy(() -> newSink().check()).hasMessageContaining("cannot be reached");
  }

  @Test
  void reportsUnknownHost() throws Exception {
    sink =
        ElasticsearchSink.to(ElasticsearchAddress.at("http://no-such-host.invalid:9200"))
            .pause(FaultsTest::interrupt)
            .build();
    assertThatThrownBy(() -> Deliveries.deliver(sink, REPORT))
        .isInstanceOf(InterruptedException.class);
    assertThat(sink.delivery().text()).contains("unknown host", "check the address");
  }

  @Test
  void reportsPendingDocumentsWhenInterrupted() throws Exception {
    server.next(Fault.error(429, "es_rejected_execution_exception", "queue full"));
    deliverUntilInterrupted();
    assertThat(sink.delivery().complete()).isFalse();
    assertThat(sink.delivery().text()).contains("the rest pending", "queue full");
    deliver();
    assertEverythingIsThereOnce();
  }

  @Test
  void canBeInterruptedWhileServerHangs() throws Exception {
    server.hold();
    sink = settings().pause(_ -> problems.add("a pause")).build();
    List<Exception> thrown = new ArrayList<>();
    Thread thread =
        Thread.ofPlatform()
            .start(
                () -> {
                  try {
                    Deliveries.deliver(sink, REPORT);
                  } catch (Exception e) {
                    thrown.add(e);
                  }
                });
    server.awaitHeld();
    thread.interrupt();
    thread.join(30_000);
    assertThat(thread.isAlive()).isFalse();
    assertThat(thrown).singleElement().isInstanceOf(InterruptedException.class);
    assertThat(problems).isEmpty();
    assertThat(sink.delivery().complete()).isFalse();
    assertThat(sink.delivery().text()).startsWith("0 documents").contains("the rest pending");
  }

  @Test
  void isRequiredWhenConfigured() {
    assertThat(settings().build().isRequired()).isFalse();
    assertThat(settings().required(true).build().isRequired()).isTrue();
  }

  private ElasticsearchSink.Builder settings() {
    return ElasticsearchSink.to(ElasticsearchAddress.at(server.url()))
        .clock(new ManualClock())
        .folder(_ -> folder);
  }

  private ElasticsearchSink newSink() {
    return settings().build();
  }

  /** Delivers a run; notes at each pause what the sink says, and then restores the server. */
  private void deliver(Runnable... atPause) throws Exception {
    sink =
        settings()
            .pause(
                _ -> {
                  problems.add(sink.delivery().text());
                  assertThat(problems).hasSizeLessThan(MAX_PAUSES);
                  Stream.of(atPause).forEach(Runnable::run);
                  server.heal();
                })
            .build();
    Deliveries.deliver(sink, REPORT);
  }

  private void deliverUntilInterrupted() {
    sink = settings().pause(FaultsTest::interrupt).build();
    assertThatThrownBy(() -> Deliveries.deliver(sink, REPORT))
        .isInstanceOf(InterruptedException.class);
  }

  private static void interrupt(Backoff backoff) throws InterruptedException {
    throw new InterruptedException();
  }

  private void assertEverythingIsThereOnce() {
    assertThat(server.documents()).isEqualTo(everything);
    assertThat(server.creations()).isEqualTo(everything.size());
    assertThat(sink.delivery().complete()).isTrue();
    assertThat(sink.delivery().text()).startsWith(everything.size() + " documents");
    assertThat(folder).isEmptyDirectory();
  }
}
