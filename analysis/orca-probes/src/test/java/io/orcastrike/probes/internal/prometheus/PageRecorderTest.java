package io.orcastrike.probes.internal.prometheus;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.probes.internal.prometheus.Values.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of a target whose counters grow by 10 a second, one for each of 30 seconds. */
class PageRecorderTest {
  private static final String SUM = "a_total{}";
  private static final int OLD = 5_000_000;
  private static final int LAST = 30;

  private final Values values = new Values(SUM, "b_total");
  private final PageRecorder pages =
      new PageRecorder("shop", List.of(), values, Duration.ofSeconds(1));

  @ParameterizedTest
  @ValueSource(strings = {"", "a_total NaN\n", "a_total +Inf\n", "a_total -1\n", "a_total\n"})
  void bridgesPagesWithoutValue(String page) {
    read(t -> t >= 7 && t < 10 ? page : counter("", OLD + 10 * t));

    assertRecorded(10, 300, 30);
    assertThat(values.warnings).isEmpty();
  }

  @Test
  void countsWellKnownAndNamedCosts() {
    read(
        t ->
            counter("x", OLD + t)
                + counter("y", OLD + t)
                + "hibernate_statements_total{status=\"prepared\"} %s\n".formatted(OLD + 10 * t)
                + "hibernate_statements_total{status=\"closed\"} %s\n".formatted(OLD + 10 * t)
                + (t > 20
                    ? "http_client_requests_seconds_count{uri=\"/\"} %s\n".formatted(t - 20)
                    : ""));

    assertThat(values.counts)
        .isEqualTo(Map.of(SUM, 60.0, "sqlStatements", 300.0, "httpCalls", 10.0));
  }

  @Test
  void bridgesPagesThatLackOneOfSum() {
    read(t -> counter("x", OLD + 10 * t) + (t % 7 < 4 ? counter("y", OLD + 10 * t) : ""));

    assertRecorded(20, 600, 30);
  }

  @Test
  void goesOnWhileOneOfSumIsAwayForLong() {
    read(t -> counter("x", 10 * t) + (t < 3 || t > 26 ? counter("y", OLD + 10 * t) : ""));

    assertRecorded(20, 300 + 20 + 140, 30); // the last 10 s of its absence are still corrected
  }

  @Test
  void leavesGapForLongAbsence() {
    read(t -> t < 3 || t > 26 ? counter("", OLD + 10 * t) : "");

    assertRecorded(10, 160, 16);
  }

  @Test
  void bridgesPageThatReportsZero() {
    read(t -> counter("", t == 7 ? 0 : OLD + 10 * t));

    assertRecorded(10, 300, 30);
  }

  @Test
  void leavesOutEarlierTotalOfLateCounter() {
    read(t -> t < 12 ? "" : counter("", OLD + 10 * t));

    assertRecorded(10, 180, 18);
    assertThat(values.warnings).singleElement().asString().contains("5,000,120", SUM);
  }

  @Test
  void leavesOutEarlierTotalOfLateOneOfSum() {
    read(t -> counter("x", 10 * t) + (t < 12 ? "" : counter("y", OLD)));

    assertRecorded(10, 300, 30);
  }

  @Test
  void recordsZeroBeforeCounterAppears() {
    read(t -> t < 2 ? "" : counter("", 3));

    assertThat(values.named(SUM).getFirst())
        .extracting(Value::from, Value::to, Value::value)
        .containsExactly(Instant.EPOCH, Instant.ofEpochSecond(1), 0.0);
    assertThat(values.named(SUM).get(1).value()).isEqualTo(3);
  }

  @Test
  void countsFirstBurstOfErrors() {
    read(t -> t < 22 ? "" : counter("", 1_000));

    assertRecorded(1_000, 1_000, 30);
  }

  @Test
  void countsBusyCounterFromZero() {
    read(t -> t < 5 ? "" : counter("", 50_000 * (t - 4)));

    assertRecorded(50_000, 26 * 50_000, 30);
  }

  @Test
  void keepsRealBurst() {
    read(t -> counter("", 10 * t + (t < 7 ? 0 : OLD)));

    assertRecorded(OLD + 10, OLD + 300, 30);
  }

  @Test
  void countsFromZeroOnlyWhatWasReset() {
    read(t -> counter("x", OLD + 10 * t) + counter("y", t < 8 ? OLD + 10 * t : 10 * (t - 7)));

    assertRecorded(20, 600, 30);
    assertThat(values.warnings).isEmpty();
  }

  @Test
  void leavesOutDropToAnotherTotal() {
    read(t -> counter("", (t < 8 ? OLD : OLD / 2) + 10 * t));

    assertRecorded(10, 290, 29);
  }

  /** It stops at 3 s, counts again from 4 s, and answers from 9 s. */
  @ParameterizedTest
  @ValueSource(ints = {0, OLD})
  void countsFromZeroAfterRefusedConnections(int initial) {
    read(t -> t <= 3 ? counter("", initial + 10 * t) : t < 9 ? null : counter("", 10 * (t - 4)));

    assertRecorded(10, 30 + 260, 30);
  }

  @Test
  void countsFromZeroAfterNewStartTime() {
    read(t -> t < 2 ? started(-9) + counter("", 5 * t) : started(1) + counter("", 10 * (t - 1)));

    assertRecorded(10, 5 + 290, 30);
    assertThat(values.warnings).containsExactly("the target restarted");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, OLD})
  void continuesCounterThatOutlivesItsExporter(int initial) {
    read(t -> t > 5 && t < 9 ? null : started(t < 9 ? -9 : 8) + counter("", initial + 10 * t));

    assertRecorded(10, 300, 30);
  }

  @Test
  void leavesOutHigherTotalAfterRestart() {
    read(t -> t > 5 && t < 9 ? null : counter("", (t < 9 ? 0 : OLD) + 10 * t));

    assertRecorded(10, 260, 26);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsRateWhilePagesAreSlow(boolean readsBeforeDelay) {
    for (int t = 0; t <= 40; t++) {
      int delay = t == 3 || (t > 6 && t < 20) || (t > 30 && t % 2 == 1) ? 700 : 0;
      int millis = 1_000 * t + delay;
      String page = counter("", (readsBeforeDelay ? 1_000 * t : millis) / 100);
      pages.add(scrape(page, Instant.ofEpochMilli(millis), delay));
    }
    pages.end();

    assertThat(values.all).allSatisfy(each -> assertThat(each.value()).isBetween(9.0, 11.0));
    assertThat(total()).isCloseTo(400, within(1e-6));
  }

  @Test
  void keepsCountsOfSlowPagesBeforeCrash() {
    for (int t = 0; t <= 10; t++) {
      pages.add(scrape(counter("", 100 * t), Instant.ofEpochSecond(t), t < 3 ? 0 : 600));
    }
    pages.interrupt();
    pages.add(scrape(counter("", 0), Instant.ofEpochSecond(15), 0));
    pages.end();

    assertThat(total()).isCloseTo(1_000, within(1e-3));
  }

  @Test
  void keepsRateWhenClockIsSetBack() {
    for (int t = 0; t <= 80; t++) {
      pages.add(scrape(counter("", 10 * t), Instant.ofEpochSecond(t < 5 ? 100 + t : 40 + t), 0));
    }
    pages.end();

    assertThat(values.named(SUM)).extracting(Value::value).containsOnly(10.0);
  }

  @Test
  void remembersTypeOfCounter() {
    Values named = new Values("calls");
    PageRecorder typed = new PageRecorder("shop", List.of(), named, Duration.ofSeconds(1));
    for (int t = 0; t <= LAST; t++) {
      String text = (t == 7 ? "" : "# TYPE calls counter\n") + "calls " + (OLD + 10 * t) + "\n";
      MetricsPage page = MetricsPage.parse(text, typed::isWanted);
      typed.add(new Scrape(page, Instant.ofEpochSecond(t), Duration.ZERO));
    }
    typed.end();

    assertThat(named.named("calls")).extracting(Value::value).containsOnly(10.0);
  }

  @Test
  void takesEmptyLabelForMissingOne() {
    read(t -> (t < 7 ? "a_total " : "a_total{id=\"\"} ") + (500 + 10 * t) + "\n");

    assertRecorded(10, 300, 30);
  }

  @Test
  void addsUpCountersThatChurn() {
    read(t -> lines(1_000, i -> counter(t + "-" + i, 1)));

    assertRecorded(1_000, 30_000, 30);
  }

  @Test
  void limitsRatesThatChurn() {
    read(t -> counter("", 10 * t) + lines(100, i -> "b_total{id=\"" + t + "-" + i + "\"} 1\n"));

    assertRecorded(10, 300, 30);
    assertThat(values.all.stream().map(Value::metric).distinct()).hasSizeLessThanOrEqualTo(2_000);
    assertThat(values.warnings).isNotEmpty().allMatch(text -> text.contains("too many counters"));
  }

  @Test
  void leavesOutOnlyMetricWithTooManySeries() {
    String many = lines(80_000, i -> "hikaricp_connections_pending{pool=\"" + i + "\"} 1\n");
    read(t -> (t == 7 ? many : "") + counter("", 10 * t));

    assertRecorded(10, 300, 30);
    assertThat(values.all).hasSize(30);
    assertThat(values.warnings).singleElement().asString().contains("connections_pending");
  }

  @Test
  void keepsLongLabelsApart() {
    String start = "x".repeat(1_000_000);
    String page = lines(2, i -> "hikaricp_connections_pending{pool=\"" + start + i + "\"} 1\n");
    pages.add(scrape(page, Instant.EPOCH, 0));

    assertThat(values.all)
        .extracting(each -> each.metric().name())
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() <= SeriesName.MAX_LENGTH);
  }

  /** Reads a page for each second. Null stands for a refused connection. */
  private void read(IntFunction<@Nullable String> target) {
    for (int second = 0; second <= LAST; second++) {
      String page = target.apply(second);
      if (page == null) {
        pages.missed();
        pages.interrupt();
      } else {
        pages.add(scrape(page, Instant.ofEpochSecond(second), 0));
      }
    }
    pages.end();
  }

  private Scrape scrape(String page, Instant time, int millis) {
    return new Scrape(MetricsPage.parse(page, pages::isWanted), time, Duration.ofMillis(millis));
  }

  private void assertRecorded(double max, double total, double seconds) {
    List<Value> rates = values.named(SUM);
    assertThat(rates.stream().mapToDouble(Value::value).max().orElseThrow())
        .isCloseTo(max, within(1e-3));
    assertThat(total()).isCloseTo(total, within(1e-3));
    assertThat(rates.stream().mapToDouble(Value::seconds).sum()).isCloseTo(seconds, within(1e-3));
  }

  private double total() {
    return values.named(SUM).stream().mapToDouble(each -> each.value() * each.seconds()).sum();
  }

  private static String counter(String id, int value) {
    return "a_total{id=\"" + id + "\"} " + value + "\n";
  }

  private static String started(int second) {
    return "process_start_time_seconds " + second + "\n";
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(joining());
  }
}
