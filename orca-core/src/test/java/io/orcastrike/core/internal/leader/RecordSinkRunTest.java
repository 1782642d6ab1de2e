package io.orcastrike.core.internal.leader;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.core.ReportFaults.notices;
import static io.orcastrike.core.ReportFaults.warnings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Recovery;
import io.orcastrike.core.Run;
import io.orcastrike.core.Script;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests runs that deliver their intervals to a sink. */
@Timeout(60)
class RecordSinkRunTest {
  private final Script script =
      new Script()
          .load(
              iterations(10).users(1),
              it -> it.step("wait", () -> it.pause(Duration.ofMillis(20))));
  private final List<NotedRecordSink> sinks = new ArrayList<>();
  @TempDir Path folder;

  private NotedRecordSink noted(NotedRecordSink sink) {
    sinks.add(sink);
    return sink;
  }

  private NotedRecordSink outOfReach() {
    return noted(
        new NotedRecordSink() {
          @Override
          protected void on(String call) throws IOException {
            if (call.equals("check")) {
              throw new IOException("no route");
            }
          }
        });
  }

  @AfterEach
  void everySinkIsClosedOnce() {
    assertThat(sinks).isNotEmpty().allSatisfy(sink -> assertThat(sink.closes).hasValue(1));
  }

  @Test
  void deliversStoredRecordsToSink() throws Exception {
    NotedRecordSink sink = noted(new NotedRecordSink());
    Run run = script.run().drones(2).results(_ -> folder).sink(sink).start();
    RunReport report = run.await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(sink.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(sink.intervals).containsExactlyElementsOf(record(folder));
    assertThat(sink.intervals)
        .hasAtLeastOneElementOfType(SwarmInterval.class)
        .filteredOn(DroneInterval.class::isInstance)
        .extracting(interval -> ((DroneInterval) interval).name())
        .contains("drone-1", "drone-2");
    assertThat(run.deliveries().sinks()).containsExactly(sink.delivery());
  }

  static List<RecordedInterval> record(Path folder) throws IOException {
    List<RecordedInterval> intervals = new ArrayList<>();
    try (IntervalReader record = IntervalReader.open(folder)) {
      for (RecordedInterval next = record.next(); next != null; next = record.next()) {
        intervals.add(next);
      }
      record.checkEnd();
    }
    return intervals;
  }

  @Test
  void blockedSinkDoesNotDelayRunOrOtherSinks() throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    NotedRecordSink blocking =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) throws InterruptedException {
                if (call.equals("recorded")) {
                  released.await();
                }
              }
            });
    CountDownLatch otherEnded = new CountDownLatch(1);
    NotedRecordSink other =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                if (call.equals("ended")) {
                  otherEnded.countDown();
                }
              }
            });
    Run run = script.run().sink(blocking).sink(other).start();
    otherEnded.await();
    blocking.began.await();
    assertThat(script.calls).contains("tearDown");
    assertThat(blocking.intervals).hasSize(1);
    assertThat(other.order()).startsWith("started", "recorded", "ended");
    released.countDown();
    RunReport report = run.await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(warnings(report)).isEmpty();
    assertThat(run.deliveries().warnings()).isEmpty();
    assertThat(blocking.intervals).containsExactlyElementsOf(other.intervals);
    assertThat(run.deliveries().sinks()).extracting(Delivery::complete).containsExactly(true, true);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "may list a deleted file until it is closed")
  void hasNoFileThatACrashCouldLeaveWhenNoFolderIsConfigured() throws Exception {
    List<Path> before = temporary();
    CompletableFuture<List<Path>> during = new CompletableFuture<>();
    NotedRecordSink sink =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) throws IOException {
                during.complete(temporary());
              }
            });
    script.run().sink(sink).start().await();
    assertThat(sink.intervals).isNotEmpty();
    assertThat(during.get()).isSubsetOf(before);
  }

  private static List<Path> temporary() throws IOException {
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("orca-intervals"))
          .toList();
    }
  }

  @Test
  void doesNotStartWhenRequiredSinkIsUnreachable() throws Exception {
    NotedRecordSink sink = outOfReach();
    sink.required = true;
    Run run = script.run().sink(sink).start();
    RunReport report = run.await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.verdict().exitCode()).isEqualTo(4);
    assertThat(report.reasons()).containsExactly("cannot reach required sink: elsewhere: no route");
    assertThat(script.calls).doesNotContain("setUp", "prepare");
    assertThat(sink.order()).containsExactly("ended", "closed");
  }

  @Test
  void warnsWhenOptionalSinkIsUnreachable() throws Exception {
    NotedRecordSink sink = outOfReach();
    sink.complete = false;
    Run run = script.run().sink(sink).start();
    RunReport report = run.await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(notices(report)).isEmpty();
    assertThat(run.deliveries().warnings())
        .containsExactly("cannot reach sink: elsewhere: no route");
    assertThat(run.deliveries().sinks())
        .containsExactly(
            new Delivery(
                "elsewhere", false, "%s intervals have arrived".formatted(sink.intervals.size())));
    assertThat(sink.order()).containsExactly("started", "recorded", "ended", "closed");
  }

  @Test
  void reportsNotCompletedWhenRequiredSinkMissesData() throws Exception {
    NotedRecordSink sink = noted(new NotedRecordSink());
    sink.required = true;
    sink.complete = false;
    Run run = script.run().sink(sink).start();
    RunReport report = run.await();
    assertThat(run.deliveries().outcome(report)).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(run.deliveries().failures())
        .singleElement()
        .asString()
        .isEqualTo(
            "elsewhere is missing data: %s intervals have arrived"
                .formatted(sink.intervals.size()));
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(sink.report).isSameAs(report);
  }

  @Test
  void removesPrivateFolderWhenOnlyARequiredSinkMissesData() throws Exception {
    NotedRecordSink sink = noted(new NotedRecordSink());
    sink.required = true;
    sink.complete = false;

    Run run = script.run().results(_ -> folder).sink(sink).start();
    run.await();

    assertThat(run.deliveries().failed()).isTrue();
    assertThat(PrivateFolder.in(folder)).doesNotExist();
    assertThat(record(folder)).containsExactlyElementsOf(sink.intervals);
  }

  @Test
  void reportsFromJournalWhenSinkIsUnreachable() throws Exception {
    ClassPathLoader loader =
        new ClassPathLoader(
            () ->
                _ ->
                    Script.plan(
                        iterations(10).users(1),
                        it -> it.step("wait", () -> it.pause(Duration.ofMillis(20)))));
    try (InProcessTransport transport = new InProcessTransport()) {
      Swarm swarm = Swarm.on(transport).timeScale(0.1);
      Clock clock = new FreezeProofClock();
      RunReport first;
      Path copy = folder.resolve("copy");
      try (SwarmDrone _ = Orca.drone(loader, swarm).name("a").clock(clock).start()) {
        first =
            Orca.test(loader, loader.name())
                .on(swarm)
                .clock(clock)
                .results(_ -> folder)
                .maxLag(Duration.ofHours(1))
                .sink(new CopyOfTheJournal(folder, copy))
                .start()
                .await();
      }
      assertThat(PrivateFolder.in(folder)).doesNotExist();
      NotedRecordSink sink = outOfReach();
      sink.required = true;
      Recovery recovery = Orca.recover(copy).sink(sink);
      RunReport again = recovery.report();
      assertThat(recovery.deliveries().sinks()).containsExactly(sink.delivery());
      assertThat(again.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
      assertThat(again.measured()).isEqualTo(first.measured());
      assertThat(again.measured().count()).isPositive();
      assertThat(sink.order()).containsExactly("started", "recorded", "ended", "closed");
      assertThat(sink.intervals).containsExactlyElementsOf(record(copy));

      // A recovery that fails halfway changes nothing.
      Path intervals = Files.writeString(copy.resolve(IntervalReader.NAME), "as found");
      try (JournalFile journal =
          JournalFile.open(PrivateFolder.in(copy).resolve(JournalFile.NAME))) {
        assertThat(journal.next()).isNotNull();
        journal.append(new byte[] {-1});
      }
      assertThatThrownBy(Orca.recover(copy)::report).isInstanceOf(IOException.class);
      assertThat(intervals).hasContent("as found");
      assertThat(copy).isDirectoryNotContaining("glob:**.part");
    }
  }

  /** What is there when a leader dies just before its end. */
  private record CopyOfTheJournal(Path from, Path to) implements ResultSink {
    @Override
    public String name() {
      return "copy";
    }

    @Override
    public void ended(RunReport report) throws IOException {
      Files.copy(
          PrivateFolder.in(from).resolve("journal"), PrivateFolder.makeIn(to).resolve("journal"));
    }
  }
}
