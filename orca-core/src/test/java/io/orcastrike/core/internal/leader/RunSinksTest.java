package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Threads;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.JournalReader;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SwarmIntervalData;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What sinks are fed with of a run's record, and what becomes of those that do not keep up. */
@Timeout(60)
class RunSinksTest {
  private static final Duration PATIENT = Duration.ofSeconds(50);
  private static final Duration HASTY = Duration.ofMillis(10);

  private final Codec codec = new Codec();
  private final List<NotedRecordSink> sinks = new ArrayList<>();
  private JournalFile journal;
  @TempDir Path folder;

  @BeforeEach
  void begin() throws IOException {
    journal = JournalFile.create(folder.resolve(JournalReader.NAME));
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
    return new RunSinks(List.copyOf(sinks), Optional.of(folder), maxEnding, maxEnding);
  }

  private void record(int number) throws IOException {
    journal.append(codec.encode(new JournalEntry.SwarmMetrics(interval(number).interval(), 3, 1)));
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

  private static RunReport report(Verdict verdict, List<Notice> reasons) {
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

  private static final RunReport PASSED = report(Verdict.PASSED, List.of());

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
    RunReport report = feeds.end(PASSED);
    for (NotedRecordSink sink : List.of(first, second)) {
      assertThat(sink.order()).containsExactly("started", "recorded", "ended", "closed");
      assertThat(sink.intervals).containsExactly(intervals(50));
      assertThat(sink.report).isEqualTo(PASSED);
    }
    Delivery delivery = new Delivery("elsewhere", true, "50 intervals have arrived");
    assertThat(report.deliveries()).containsExactly(delivery, delivery);
    assertThat(RunReportData.toBuilder(report).deliveries(List.of()).build()).isEqualTo(PASSED);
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

    assertThat(feeds.end(PASSED).warnings())
        .extracting(Notice::text)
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
                    ofOther.join().join();
                  }
                }
              }
            });
    NotedRecordSink other =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                ofOther.complete(Thread.currentThread());
              }
            });
    RunSinks feeds = feeds(HASTY);
    feeds.started(PASSED.info());
    record(0);
    record(1);
    blocking.began.await();
    RunReport report = feeds.end(PASSED);
    assertThat(blocking.order()).containsExactly("started", "recorded", "closed");
    assertThat(blocking.intervals).containsExactly(intervals(1));
    assertThat(other.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(other.intervals).containsExactly(intervals(2));
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.deliveries()).extracting(Delivery::complete).containsExactly(false, true);
    String text = "1 intervals have arrived; some results were not delivered";
    assertThat(report.deliveries().getFirst().text()).isEqualTo(text);
    assertThat(report.warnings())
        .map(Notice::toString)
        .containsExactly("sink elsewhere did not finish within 0 s");
  }

  /**
   * A library may turn an interrupt into something else; nobody waits for the sink all the same.
   */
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
    RunReport report = feeds.end(PASSED);
    assertThat(swallowing.order()).containsExactly("started", "recorded", "closed");
    assertThat(swallowing.intervals).containsExactly(intervals(1));
    assertThat(report.deliveries()).extracting(Delivery::complete).containsExactly(false);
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
    RunReport report = feeds.end(PASSED);
    assertThat(failing.order()).containsExactly("started", "recorded", "ended", "closed");
    assertThat(failing.intervals).containsExactly(intervals(4));
    assertThat(report.warnings())
        .map(Notice::toString)
        .containsExactly("sink elsewhere failed on record: too large");
    assertThat(report.deliveries()).extracting(Delivery::complete).containsExactly(false);
  }

  @Test
  void incompleteRequiredSinkOverridesEvaluatedVerdict() throws Exception {
    NotedRecordSink required = noted(new NotedRecordSink());
    required.required = true;
    required.complete = false;
    RunReport report = feeds(PATIENT).end(PASSED);
    String text = "elsewhere is missing data: 0 intervals have arrived";
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .containsExactly(new Notice(Notice.Kind.SINK, "elsewhere", text, ""));
    assertThat(report.warnings()).isEmpty();

    RunReport stopped =
        report(Verdict.INTERRUPTED, List.of(Notice.of(Notice.Kind.STOP, "by hand")));
    NotedRecordSink again = noted(new NotedRecordSink());
    again.required = true;
    again.complete = false;
    RunReport ended =
        new RunSinks(List.of(again), Optional.of(folder), PATIENT, PATIENT).end(stopped);
    assertThat(ended.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(ended.reasons()).map(Notice::toString).containsExactly("by hand");
    assertThat(ended.warnings()).as("told where deliveries are, and once").isEmpty();
    assertThat(ended.deliveries()).extracting(Delivery::complete).containsExactly(false);
  }

  @Test
  void servesOtherSinksWhileOptionalSinkIsStuck() throws Exception {
    CompletableFuture<RunReport> served = new CompletableFuture<>();
    ResultSink files =
        new ResultSink() {
          @Override
          public String name() {
            return "files";
          }

          @Override
          public void ended(RunReport report) {
            served.complete(report);
          }
        };
    NotedRecordSink stuck =
        noted(
            new NotedRecordSink() {
              @Override
              protected void on(String call) {
                if (call.equals("ended")) {
                  served.join();
                }
              }
            });

    RunReport report =
        new RunSinks(List.of(stuck, files), Optional.of(folder), PATIENT, Duration.ZERO)
            .end(PASSED);

    String text = "0 intervals have arrived; delivery was still in progress";
    assertThat(served.get().deliveries()).containsExactly(new Delivery("elsewhere", false, text));
    assertThat(report.deliveries()).extracting(Delivery::complete).containsExactly(true);
    assertThat(report.warnings()).isEmpty();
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
    assertThat(feeds.warnings()).isEmpty();
    feeds.end(PASSED);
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
    RunReport report = feeds(PATIENT).end(PASSED);
    assertThat(report.deliveries())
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
    assertThat(feeds.warnings()).containsExactly("cannot reach sink: elsewhere: no route");
    feeds.end(PASSED);
  }
}
