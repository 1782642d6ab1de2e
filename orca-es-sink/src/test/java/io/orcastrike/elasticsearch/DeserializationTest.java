package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application may forbid Java deserialization, as Helidon does. A JVM's filter cannot be
 * removed, so this test records what a filter would be asked instead of setting one.
 */
@Timeout(120)
@Tag("slow")
class DeserializationTest {
  @Test
  void deliversWithoutDeserializing(@TempDir Path folder) throws Exception {
    Path events = folder.resolve("events.jfr");
    try (FaultyElasticsearch server = FaultyElasticsearch.start();
        Recording recording = new Recording()) {
      recording.enable("jdk.Deserialization");
      recording.start();
      ElasticsearchAddress address = ElasticsearchAddress.at(server.url()).user("ann", "secret");
      ElasticsearchSink sink = ElasticsearchSink.to(address).clock(new ManualClock()).build();
      Deliveries.deliver(sink, SampleReports.passed());
      recording.dump(events);

      assertThat(sink.delivery().complete()).isTrue();
    }
    assertThat(RecordingFile.readAllEvents(events)).isEmpty();
  }
}
