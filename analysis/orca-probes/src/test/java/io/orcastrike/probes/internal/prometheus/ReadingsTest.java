package io.orcastrike.probes.internal.prometheus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ExecutorServiceMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.orcastrike.probes.internal.prometheus.Values.Value;
import io.orcastrike.result.TargetMetric.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ReadingsTest {
  private static final String TEXT = "text/plain; version=0.0.4";
  private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @ParameterizedTest
  @ValueSource(strings = {TEXT, OPEN_METRICS})
  void readsMicrometersJvmMetrics(String format) {
    registry.config().commonTags("application", "shop");
    new JvmMemoryMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    try (JvmGcMetrics gc = new JvmGcMetrics()) {
      gc.bindTo(registry);
      assertThat(read(registry.scrape(format), registry.scrape(format)))
          .extracting(each -> each.metric().description(), each -> each.metric().kind())
          .contains(
              tuple("heap used", Kind.BYTES), tuple("paused for garbage collection", Kind.PAUSED));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, OPEN_METRICS})
  void countsOnlyRealPauses(String format) {
    pause("end of minor GC", "G1 Young Generation", 5_000);
    String before = registry.scrape(format);
    pause("end of minor GC", "G1 Young Generation", 500);
    pause("end of major GC", "G1 Old Generation", 1_500);
    pause("end of GC cycle", "ZGC Major Cycles", 900);
    assertThat(values(before, registry.scrape(format)))
        .isEqualTo(Map.of("jvm_gc_pause_seconds_sum", 0.5));
  }

  @Test
  void keepsPoolsApart() {
    gauge("hikaricp.connections.pending", 38, "pool", "main");
    gauge("hikaricp.connections.max", 2, "pool", "main");
    gauge("hikaricp.connections.pending", 0, "pool", "audit");
    gauge("hikaricp.connections.max", 10, "pool", "audit");
    gauge("tomcat.threads.busy.threads", 7, "name", "http-nio-8080");
    gauge("tomcat.threads.config.max.threads", 200, "name", "http-nio-8080");
    gauge("tomcat.threads.busy.threads", -1, "name", "virtual");
    gauge("process.cpu.usage", 0.25);
    assertThat(read("", registry.scrape()))
        .extracting(each -> each.metric().kind(), each -> each.metric().description(), Value::value)
        .containsExactlyInAnyOrder(
            tuple(Kind.PENDING, "waiting for a connection from main (size 2)", 38.0),
            tuple(Kind.PENDING, "waiting for a connection from audit (size 10)", 0.0),
            tuple(Kind.SHARE, "thread usage of Tomcat's http-nio-8080 (size 200)", 0.035),
            tuple(Kind.SHARE, "CPU of the process", 0.25));
  }

  @Test
  void readsR2dbcPool() {
    String page =
        """
        r2dbc_pool_pending_connections{name="orders",} 23.0
        r2dbc_pool_acquired_connections{name="orders",} 10.0
        r2dbc_pool_max_allocated_connections{name="orders",} 10.0
        """;
    assertThat(read("", page))
        .extracting(each -> each.metric().kind(), each -> each.metric().description(), Value::value)
        .containsExactly(
            tuple(Kind.PENDING, "waiting for a connection from orders (size 10)", 23.0),
            tuple(Kind.NUMBER, "connections in use in orders (size 10)", 10.0));
  }

  @Test
  void findsQueuesOfAnyLibraryByTheirNames() {
    String page =
        """
        acme_pool_pending_connections{name="search"} 22
        acme_pool_active_connections{name="search"} 16
        acme_pool_max_connections{name="search"} 16
        acme_pool_max_pending_connections{name="search"} 32
        acme_pool_pending_connections_time_seconds_sum{name="search"} 90
        mail_queue_depth 7
        mail_queue_capacity 100
        mail_queue_time_avg 250
        mail_queued_total 900
        """;

    assertThat(read("", page))
        .extracting(each -> each.metric().description(), Value::value)
        .containsExactlyInAnyOrder(
            tuple("waiting for a connection from search (size 16)", 22.0),
            tuple("connections in use in search (size 16)", 16.0),
            tuple("waiting for mail, in the queue mail_queue_depth", 7.0));
  }

  @Test
  void takesTheRateOfATimersSumForWaitingCalls() {
    assertThat(values("permit_wait_seconds_sum 10\n", "permit_wait_seconds_sum 130\n"))
        .containsOnly(Map.entry("permit_wait_seconds_sum", 30.0));
  }

  @Test
  void addsUpTheCallsOfAnyClient() {
    String page =
        """
        redis_command_seconds_sum{command="GET",remote="cache"} %1$s
        redis_command_seconds_sum{command="SET",remote="cache"} %2$s
        order_command_seconds_sum{command="place"} %1$s
        """;

    assertThat(read(page.formatted(0, 0), page.formatted(100, 20)))
        .extracting(each -> each.metric().description(), Value::value)
        .containsExactly(
            tuple("waiting for a response in redis (redis_command_seconds_sum)", 30.0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://app:s3cret@db/shop?password=s3cret",
        "jdbc:sqlserver://db;password=s3cret",
        "jdbc:oracle:thin:app/s3cret@db"
      })
  void hidesThePasswordOfAPoolThatIsNamedByItsUrl(String url) {
    gauge("db.connections.pending", 3, "pool", url);

    assertThat(read("", registry.scrape()))
        .singleElement()
        .asString()
        .contains("jdbc:")
        .doesNotContain("s3cret");
  }

  @Test
  void keepsOnlyTheLongestQueues() {
    IntStream.range(0, 500).forEach(size -> gauge("tasks.pending", size, "name", "q" + size));

    assertThat(values("", registry.scrape()).values()).hasSize(12).allMatch(size -> size >= 488);
  }

  @ParameterizedTest
  @ValueSource(strings = {"client.name", "clientName"})
  void derivesCallsUnderWayForEachHost(String label) {
    String before = registry.scrape();
    call(label, "billing", "/pay", 30);
    call(label, "billing", "/refund", 10);
    call(label, "stock", "/", 2);
    assertThat(values(before, registry.scrape()))
        .containsOnly(
            Map.entry("http_client_calls{host=\"billing\"}", 10.0),
            Map.entry("http_client_calls{host=\"stock\"}", 0.5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "none"})
  void namesCallsWithoutHostByTheirUri(String host) {
    String before = registry.scrape();
    call("clientName", host, "/rates", 20);
    assertThat(read(before, registry.scrape()))
        .extracting(each -> each.metric().name(), each -> each.metric().description())
        .containsExactly(
            tuple("http_client_calls{uri=\"/rates\"}", "waiting for an HTTP response from /rates"));
  }

  @Test
  void addsUpCallsToManyHosts() {
    for (int host = 0; host < 12; host++) {
      call("client.name", "host" + host, "/", 1);
    }
    assertThat(values("", registry.scrape())).containsOnly(Map.entry("http_client_calls", 3.0));
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored")
  void countsQueueOfExecutorButNotOfScheduler() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    try (var full = Executors.newFixedThreadPool(1);
        var scheduler = Executors.newScheduledThreadPool(1)) {
      new ExecutorServiceMetrics(full, "full", Tags.empty()).bindTo(registry);
      new ExecutorServiceMetrics(scheduler, "scheduler", Tags.empty()).bindTo(registry);
      for (int i = 0; i < 4; i++) {
        full.submit(
            () -> {
              running.countDown();
              return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
            });
        scheduler.schedule(() -> {}, 1, TimeUnit.HOURS);
      }
      running.await();
      String page = registry.scrape();
      full.shutdownNow();
      scheduler.shutdownNow();
      assertThat(values("", page))
          .containsEntry("executor_queued_tasks{name=\"full\"}", 3.0)
          .doesNotContainKey("executor_queued_tasks{name=\"scheduler\"}");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, OPEN_METRICS})
  void recordsNamedCountersAsRates(String format) {
    registry.counter("orders", "status", "200").increment(100);
    registry.timer("calls").record(1, MILLISECONDS);
    String before = registry.scrape(format);
    registry.counter("orders", "status", "200").increment(8);
    registry.counter("orders", "status", "500").increment(4);
    registry.counter("orders", "status", "503").increment(12);
    registry.timer("calls").record(1, MILLISECONDS);
    gauge("cart.count", 7);
    String after = registry.scrape(format);

    assertThat(values(before, after, "orders_total", "calls_seconds_count", "cart_count"))
        .isEqualTo(
            Map.of(
                "orders_total{status=\"200\"}", 2.0,
                "orders_total{status=\"500\"}", 1.0,
                "orders_total{status=\"503\"}", 3.0,
                "calls_seconds_count", 0.25,
                "cart_count", 7.0));
    String errors = "orders_total{ status =~ \"5..\", status != \"500\" }";
    assertThat(values(before, after, errors, "orders_total{}", "orders_total{status=\"404\"}"))
        .isEqualTo(Map.of(errors, 3.0, "orders_total{}", 6.0));
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, OPEN_METRICS})
  void readsEscapedLabels(String format) {
    gauge("hikaricp.connections.pending", 1, "pool", "a\"} 5 # \\n\nü,");
    Value reading = read("", registry.scrape(format)).iterator().next();
    assertThat(reading.metric().description()).endsWith("from a\"} 5 # \\n\nü,");
    assertThat(registry.scrape(format)).contains(reading.metric().name() + " 1.0");
  }

  @Test
  void readsSpecialValuesTimestampsAndExemplars() {
    String after =
        """
        a_total 8 1700000000.5 # {trace_id="7"} 1.0 1700000000.1
        b{x="1",}\t1.5e3 1700000000000\r
        b{x="2"} NaN
        b{x="3" 4
        c -Inf
        d_seconds_max{x="1"} 2
        d_seconds_max{x="2"} 3
        # EOF
        """;
    assertThat(values("a_total 100", after, "a_total", "b{}", "c", "d_seconds_max{}"))
        .containsEntry("a_total", 2.0) // after a reset
        .containsEntry("b{}", 1_500.0)
        .containsEntry("c", Double.NEGATIVE_INFINITY)
        .containsEntry("d_seconds_max{}", 3.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "jvm.threads", "a{b=c}", "a{b=\"c", "a{b=~\"(\"}", "rate(a)", "a{"})
  void rejectsInvalidSelector(String text) {
    assertThatThrownBy(() -> SeriesSelector.of(text))
        .hasMessageStartingWith("invalid series " + text);
  }

  private void gauge(String name, double value, String... tags) {
    Gauge.builder(name, () -> value).tags(tags).register(registry);
  }

  private void call(String label, String host, String uri, int seconds) {
    registry
        .timer("http.client.requests", label, host, "uri", uri)
        .record(Duration.ofSeconds(seconds));
  }

  @Test
  void readsTheStandardCpuTimeUnlessMicrometerHasTheUsage() {
    String before = "process_resident_memory_bytes 5e7\nprocess_cpu_seconds_total 10\n";
    String after = "process_resident_memory_bytes 6e7\nprocess_cpu_seconds_total 16\n";
    String usage = "process_cpu_usage 0.75\n";

    assertThat(values(before, after))
        .isEqualTo(Map.of("process_resident_memory_bytes", 6e7, "process_cpu_seconds_total", 1.5))
        .isEqualTo(values(before, after, "process_cpu_seconds_total"));
    assertThat(values(before + usage, after + usage))
        .containsOnlyKeys("process_resident_memory_bytes", "process_cpu_usage");
  }

  private void pause(String action, String gc, int millis) {
    registry.timer("jvm.gc.pause", "action", action, "gc", gc).record(millis, MILLISECONDS);
  }

  private static Map<String, Double> values(String before, String after, String... named) {
    return read(before, after, named).stream()
        .collect(toMap(each -> each.metric().name(), Value::value));
  }

  /** Reads two pages that are four seconds apart. */
  private static Collection<Value> read(String before, String after, String... named) {
    List<SeriesSelector> selectors = Stream.of(named).map(SeriesSelector::of).toList();
    Values values = new Values();
    PageRecorder pages = new PageRecorder("shop", selectors, values, Duration.ofSeconds(4));
    Instant later = Instant.ofEpochSecond(4);
    pages.add(new Scrape(MetricsPage.parse(before, pages::isWanted), Instant.EPOCH, Duration.ZERO));
    pages.add(new Scrape(MetricsPage.parse(after, pages::isWanted), later, Duration.ZERO));
    pages.end();
    return values.all.stream().filter(each -> each.to().equals(later)).toList();
  }
}
