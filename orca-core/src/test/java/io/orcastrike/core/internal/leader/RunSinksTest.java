package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Threads;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SwarmIntervalData;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.ResultStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how sinks receive a run's intervals, and how slow sinks are handled. */
@Timeout(60)
class RunSinksTest {
  private static final Duration PATIENT = Duration.ofSeconds(50);
  private static final Duration HASTY = Duration.ofMillis(10);

  private final List<NotedRecordSink> sinks = new ArrayList<>();
  private JournalFile journal;
  @TempDir Path folder;

  @BeforeEach
  void begin() throws IOException {
    journal = JournalFile.create(folder.resolve(IntervalReader.NAME));
  }

  @AfterEach
  void everySinkIsClosedOnce() throws Exception {
    journal.close();
    for (NotedRecordSink sink : sinks) {
      assertThat(sink.closed.await(20, TimeUnit.SECONDS)).isTrue();
      Threads.assertGone("orca-");
      assertThat(sink.closes).hasValue(1);
      assertThat(sink.order()).endsWith("closed");
    }
  }

  private <S extends NotedRecordSink> S noted(S sink) {
    sinks.add(sink);
    return sink;
  }

  private RunSinks feeds(Duration maxEnding) {
    return new RunSinks(List.copyOf(sinks), Optional.of(journal.path()), maxEnding, maxEnding);
  }

  private void record(int number) throws IOException {
    journal.append(Codec.encode(new JournalEntry.SwarmMetrics(interval(number).interval(), 3, 1)));
  }

  private static SwarmInterval interval(int number) {
    Distribution none = Distribution.EMPTY;
    return new SwarmIntervalData(
        IntervalDataBuilder.builder()
            .fromSecond(number)
            .toSecond(number + 1)
            .dueIterations(9)
            .startedIterations(8)
            .succeededIterations(7)
            .failedIterations(1)
            .users(2)
            .iterationTimesMicros(none)
            .requestTimesMicros(none)
            .build(),
        3,
        1);
  }

  private static RecordedInterval[] intervals(int count) {
    return IntStream.range(0, count).mapToObj(RunSinksTest::interval).toArray(SwarmInterval[]::new);
  }

  private static RunReport report(Verdict verdict) {
    RunInfo info =
        RunInfoData.builder("run", "plan")
            .test("test")
            .planned(Duration.ofSeconds(1))
            .seed(1)
            .drones(List.of("a"))
            .orcaVersion("0")
            .javaVersion("25")
            .build();
    return RunReportData.builder(info, verdict).elapsed(Duration.ofSeconds(1)).build();
  }

  private static final RunReport PASSED = report(Verdict.PASSED);

  private static Deliveries end(RunSinks feeds) throws InterruptedException {
    return feeds.end(PASSED, Optional.empty(), () -> () -> false).deliveries();
  }

  @Test
  void deliversEveryIntervalOnceInOrderBeforeEnd() throws Exception {
    NotedRecordSink first = noted(new NotedRecordSink());
    NotedRecordSink second = noted(new NotedRecordSink());
    RunSinks feeds = feeds(PATIENT);
    for (int number = 0; number < 50; number++) {
      record(number);
      if (number == 20) {
        feeds.started(PASSED.info());
        first.began.await();
      }
    }
    Deliveries deliveries = end(feeds);
    for (NotedRecordSink sink : List.of(first, second)) {
      assertThat(sink.order()).containsExactly("started", "recorded", "ended", "closed");
      assertThat(sink.intervals).containsExactly(intervals(50));
      assertThat(sink.report).isEqualTo(PASSED);
    }
    Delivery delivery = new Delivery("elsewhere", true, "50 intervals have arrived");
    assertThat(deliveries)
        .isEqualTo(new Deliveries(List.of(delivery, delivery), List.of(), List.of(), false));
  }

  @Test
  void warnsOnceOfSinkThatKeepsFailingWithNewMessages() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    ResultSink failing =
        new ResultSink() {
          @Override
          public String name() {
            return "chat";
          }

          @Override
          public void refused(String runId, String drone, String reason) throws IOException {
            throw new IOException("request " + calls.incrementAndGet() + " timed out");
          }

          @Override
          public void ended(RunReport report) {}
        };
    RunSinks feeds = new RunSinks(List.of(failing), Optional.empty());
    for (int i = 0; i < 50; i++) {
      feeds.refused("run", "drone", "busy");
    }

    assertThat(end(feeds).warnings())
        .containsExactly("sink chat failed on refusal: request 1 timed out");
    assertThat(calls).hasValue(50);
  }

  @Test
  void interruptsBlockedSinkAndMarksItIncomplete() throws Exception {
    CompletableFuture<Thread> ofOther = new CompletableFuture<>();
    NotedRecordSink blocking =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) throws InterruptedException {
                if (call.equals("recorded")) {
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    // The other sink has the same short limit, which is checked after this returns.
                    awaitIdle(ofOther.join());
                  }
                }
              }
            });
    NotedRecordSink other =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                if (call.equals("ended")) {
                  ofOther.complete(Thread.currentThread());
                }
              }
            });
    RunSinks feeds = feeds(HASTY);
    feeds.started(PASSED.info());
    record(0);
    record(1);
    blocking.began.await();
    Deliveries deliveries = end(feeds);
    assertThat(blocking.order()).containsExactly("started", "recorded", "closed");
    assertThat(blocking.intervals).containsExactly(intervals(1));
    assertThat(other.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(other.intervals).containsExactly(intervals(2));
    assertThat(deliveries.outcome(PASSED)).isEqualTo(Verdict.PASSED);
    assertThat(deliveries.sinks()).extracting(Delivery::complete).containsExactly(false, true);
    String text = "1 intervals have arrived; some results were not delivered";
    assertThat(deliveries.sinks().getFirst().text()).isEqualTo(text);
    assertThat(deliveries.warnings()).containsExactly("sink elsewhere did not finish within 0 s");
  }

  /** Waits until a sink's thread waits for its next call. */
  private static void awaitIdle(Thread sink) {
    while (sink.isAlive() && sink.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
  }

  /** A library may swallow an interrupt; the run still does not wait for the sink. */
  @Test
  void stopsCallingSinkThatSwallowsInterrupt() throws Exception {
    NotedRecordSink swallowing =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) throws IOException {
                if (call.equals("recorded")) {
                  try {
                    new CountDownLatch(1).await();
                  } catch (InterruptedException e) {
                    throw new IOException("connection broken", e);
                  }
                }
              }
            });
    RunSinks feeds = feeds(HASTY);
    feeds.started(PASSED.info());
    for (int number = 0; number < 5; number++) {
      record(number);
    }
    swallowing.began.await();
    Deliveries deliveries = end(feeds);
    assertThat(swallowing.order()).containsExactly("started", "recorded", "closed");
    assertThat(swallowing.intervals).containsExactly(intervals(1));
    assertThat(deliveries.sinks()).extracting(Delivery::complete).containsExactly(false);
  }

  @Test
  void continuesAfterFailedIntervalAndCountsItAsMissing() throws Exception {
    NotedRecordSink failing =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                if (call.equals("recorded") && intervals.size() == 2) {
                  throw new IllegalStateException("too large");
                }
              }
            });
    RunSinks feeds = feeds(PATIENT);
    for (int number = 0; number < 4; number++) {
      record(number);
    }
    feeds.started(PASSED.info());
    Deliveries deliveries = end(feeds);
    assertThat(failing.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(failing.intervals).containsExactly(intervals(4));
    assertThat(deliveries.warnings()).containsExactly("sink elsewhere failed on record: too large");
    assertThat(deliveries.sinks()).extracting(Delivery::complete).containsExactly(false);
  }

  @Test
  void incompleteRequiredSinkDecidesOutcomeUnlessRunWasStopped() throws Exception {
    NotedRecordSink required = noted(new NotedRecordSink());
    required.required = true;
    required.complete = false;
    Deliveries deliveries = end(feeds(PATIENT));
    String text = "elsewhere is missing data: 0 intervals have arrived";
    assertThat(deliveries.failures()).containsExactly(text);
    assertThat(deliveries.warnings()).isEmpty();
    assertThat(deliveries.outcome(PASSED)).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(deliveries.outcome(report(Verdict.FAILED))).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(deliveries.outcome(report(Verdict.INTERRUPTED))).isEqualTo(Verdict.INTERRUPTED);
  }

  /** Notes the deliveries of each call. */
  private class NotedStore implements ResultStore {
    final List<Deliveries> shown = new CopyOnWriteArrayList<>();
    final CompletableFuture<RunReport> served = new CompletableFuture<>();

    @Override
    public Path folder(String runId) {
      return folder;
    }

    @Override
    public void saveDraft(RunReport report, Deliveries soFar) {
      shown.add(soFar);
      served.complete(report);
    }

    @Override
    public RunOutcome conclude(RunReport report, Deliveries deliveries) {
      shown.add(deliveries);
      return ResultStore.super.conclude(report, deliveries);
    }
  }

  private static RunOutcome end(RunSinks feeds, ResultStore store) throws InterruptedException {
    return feeds.end(PASSED, Optional.of(store), () -> () -> false);
  }

  @Test
  void callsStoreOnceWithFinalDeliveries() throws Exception {
    NotedStore files = new NotedStore();
    NotedRecordSink other = noted(new NotedRecordSink());
    Deliveries deliveries =
        end(
                new RunSinks(
                    List.of(other), Optional.of(journal.path()), PATIENT, PATIENT.minusSeconds(1)),
                files)
            .deliveries();
    assertThat(files.shown).containsExactly(deliveries);
    assertThat(deliveries.sinks()).extracting(Delivery::complete).containsExactly(true);
  }

  @Test
  void tellsTheSinksThatTheStoreFailed() throws Exception {
    CompletableFuture<RunOutcome> told = new CompletableFuture<>();
    NotedRecordSink sink =
        noted(
            new NotedRecordSink() {
              @Override
              public void concluded(RunOutcome outcome) {
                told.complete(outcome);
                throw new IllegalStateException("too late to matter");
              }
            });
    sink.required = true;
    ResultStore broken =
        new NotedStore() {
          @Override
          public RunOutcome conclude(RunReport report, Deliveries deliveries) {
            throw new NoClassDefFoundError("Disk");
          }
        };

    RunOutcome outcome = end(feeds(PATIENT), broken);

    assertThat(told).isCompletedWithValue(outcome);
    assertThat(outcome.exitCode()).isEqualTo(5);
    assertThat(outcome.deliveries().failures()).containsExactly("the result could not be saved");
    assertThat(outcome.deliveries().warnings())
        .containsExactly("cannot save the result: java.lang.NoClassDefFoundError: Disk");
  }

  @Test
  void savesResultOfTerminatedRunWhileRequiredSinkHangs() throws Exception {
    NotedStore files = new NotedStore();
    NotedRecordSink hanging =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) throws InterruptedException {
                if (call.equals("ended")) {
                  new CountDownLatch(1).await();
                }
              }
            });
    hanging.required = true;
    Deliveries deliveries =
        new RunSinks(List.of(hanging), Optional.of(journal.path()))
            .end(PASSED, Optional.of(files), () -> () -> true)
            .deliveries();
    assertThat(files.shown).containsExactly(deliveries);
    assertThat(deliveries.failed()).isTrue();
    assertThat(deliveries.warnings())
        .containsExactly("sink elsewhere had not finished when the run was stopped");
  }

  @Test
  void savesResultWhileSinkIsStuckAndAgainWhenItHasFinished() throws Exception {
    NotedStore files = new NotedStore();
    NotedRecordSink stuck =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                if (call.equals("ended")) {
                  files.served.join();
                }
              }
            });

    stuck.required = true;
    Deliveries deliveries =
        end(
                new RunSinks(List.of(stuck), Optional.of(journal.path()), PATIENT, Duration.ZERO),
                files)
            .deliveries();
    String text = "0 intervals have arrived; delivery was still in progress";
    assertThat(files.shown).hasSize(2).endsWith(deliveries);
    assertThat(files.shown).extracting(Deliveries::failed).containsExactly(true, false);
    assertThat(files.shown.getFirst().sinks())
        .containsExactly(new Delivery("elsewhere", false, text));
    assertThat(deliveries.sinks()).extracting(Delivery::complete).containsExactly(true);
    assertThat(deliveries.warnings()).isEmpty();
  }

  @Test
  void checksAllSinksAtOnce() throws Exception {
    CountDownLatch checking = new CountDownLatch(2);
    for (int i = 0; i < 2; i++) {
      noted(
          new NotedRecordSink() {
            @Override
            protected void on(String call) throws InterruptedException {
              if (call.equals("check")) {
                checking.countDown();
                checking.await();
              }
            }
          });
    }
    RunSinks feeds = feeds(PATIENT);

    assertThat(feeds.check(() -> false)).isEmpty();
    assertThat(end(feeds).warnings()).isEmpty();
  }

  @Test
  void marksSinkIncompleteWhenDeliveryIsUnknown() throws Exception {
    noted(
        new NotedRecordSink() {
          @Override
          public Delivery delivery() {
            throw new IllegalStateException("lost count");
          }
        });
    Deliveries deliveries = end(feeds(PATIENT));
    assertThat(deliveries.sinks())
        .singleElement()
        .satisfies(delivery -> assertThat(delivery.complete()).isFalse())
        .satisfies(delivery -> assertThat(delivery.text()).contains("lost count"));
  }

  @Test
  void reportsUnreachableSinksAndFailsForRequiredOnes() throws Exception {
    for (boolean required : List.of(true, false, true)) {
      NotedRecordSink sink =
          noted(
              new NotedRecordSink() {
                @Override
                protected void on(String call) {
                  if (call.equals("check")) {
                    throw new IllegalStateException("no route");
                  }
                }
              });
      sink.required = required;
    }
    RunSinks feeds = feeds(PATIENT);
    String refusal = "cannot reach required sink: elsewhere: no route";
    assertThat(feeds.check(() -> false)).hasValue(refusal + "; " + refusal);
    assertThat(end(feeds).warnings()).containsExactly("cannot reach sink: elsewhere: no route");
  }
}
