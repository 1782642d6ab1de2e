package io.orcastrike.report.file;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Scenario;
import io.orcastrike.core.Script;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.leader.NotedRecordSink;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaying a run from its folder gives a sink the same events as the live run. */
@Timeout(60)
@Tag("slow")
class ReplayTest {
  @TempDir Path temp;
  private Path folder;

  @BeforeEach
  void chooseAFolder() {
    folder = temp.resolve("run");
  }

  private RunReport run(NotedRecordSink live) throws Exception {
    return new Script()
        .load(iterations(9), it -> it.pause(Duration.ofMillis(20)))
        .run()
        .drones(2)
        .results(ResultFiles.in(folder))
        .sink(live)
        .start()
        .await();
  }

  @Test
  void replaysSameEvents() throws Exception {
    NotedRecordSink live = new NotedRecordSink();
    RunReport report = run(live);
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);

    NotedRecordSink later = new NotedRecordSink();
    Delivery delivery = Replay.of(folder).into(later);
    assertThat(later.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(later.info).isEqualTo(live.info).isEqualTo(report.info());
    assertThat(later.intervals).isNotEmpty().containsExactlyElementsOf(live.intervals);
    assertThat(later.report).isEqualTo(report);
    assertThat(delivery).isEqualTo(live.delivery());
    assertThat(ResultJson.readConclusion(folder.resolve(ResultJson.NAME)).deliveries().sinks())
        .containsExactly(delivery);

    NotedRecordSink again = new NotedRecordSink();
    Replay.of(folder).into(again);
    assertThat(again.intervals).containsExactlyElementsOf(live.intervals);
  }

  @Test
  void keepsErrorMessagesOutOfTheIntervals() throws Exception {
    Scenario failing =
        _ -> {
          throw new IOException("from the target");
        };

    RunReport report =
        new Script().load(iterations(3), failing).run().results(_ -> folder).start().await();

    assertThat(report.errors()).isNotEmpty();
    assertThat(folder.resolve(IntervalReader.NAME))
        .content(StandardCharsets.ISO_8859_1)
        .contains("drone-1")
        .doesNotContain("from the target");
  }

  @Test
  void keepsReasonsForLeavingOutOfTheIntervals() throws Exception {
    Scenario leaving = it -> it.leave("from the target");

    new Script().load(iterations(3).users(3), leaving).run().results(_ -> folder).start().await();

    assertThat(folder.resolve(IntervalReader.NAME))
        .content(StandardCharsets.ISO_8859_1)
        .contains("drone-1")
        .doesNotContain("from the target");
  }

  @Test
  void replaysOnlyEndOfRunThatNeverStarted() throws Exception {
    Script script =
        new Script()
            .setUp(
                _ -> {
                  throw new IllegalStateException("no target");
                });
    script.run().results(ResultFiles.in(folder)).start().await();
    NotedRecordSink later = new NotedRecordSink();
    Replay.of(folder).into(later);
    assertThat(later.order()).containsExactly("ended", "closed");
    assertThat(later.report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
  }

  @Test
  void closesFailedSinkAndRethrows() throws Exception {
    run(new NotedRecordSink());
    for (String failing : List.of("started", "recorded", "ended", "closed")) {
      NotedRecordSink sink =
          new NotedRecordSink() {
            @Override
            protected void on(String call) throws IOException {
              if (call.equals(failing)) {
                throw new IOException("no route at " + call);
              }
            }
          };
      assertThatThrownBy(() -> Replay.of(folder).into(sink)).hasMessage("no route at " + failing);
      assertThat(sink.closes).hasValue(1);
      assertThat(sink.order()).endsWith("closed");
    }
  }

  @Test
  void rejectsUnfinishedRun() throws Exception {
    run(new NotedRecordSink());
    Files.delete(folder.resolve("result.json"));
    PrivateFolder.makeIn(folder);
    assertThatThrownBy(() -> Replay.of(folder))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "the run in %s has no result yet; recover its report after its leader has exited",
            folder);
  }

  @Test
  void rejectsFolderWithoutResultOrJournal() throws Exception {
    assertThatThrownBy(() -> Replay.of(temp))
        .isInstanceOf(IOException.class)
        .hasMessage("result.json not found in %s", temp);
    run(new NotedRecordSink());
    Files.delete(folder.resolve(IntervalReader.NAME));
    assertThatThrownBy(() -> Replay.of(folder))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("journal-intervals not found in");
  }

  @Test
  void rejectsCorruptJournal() throws Exception {
    run(new NotedRecordSink());
    Path file = folder.resolve(IntervalReader.NAME);
    byte[] content = Files.readAllBytes(file);
    content[content.length - 1] ^= 1;
    Files.write(file, content);
    NotedRecordSink sink = new NotedRecordSink();
    assertThatThrownBy(() -> Replay.of(folder).into(sink))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the run record is corrupt after")
        .hasMessageContaining(file.toString());
    assertThat(sink.order()).containsExactly("started", "recorded", "closed");
    assertThat(sink.closes).hasValue(1);
  }
}
