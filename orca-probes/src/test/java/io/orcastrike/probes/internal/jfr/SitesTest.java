package io.orcastrike.probes.internal.jfr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.probes.internal.jfr.Stack.Frame;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SitesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final String PARK = "jdk.internal.misc.Unsafe.park ";
  private static final String REQUEST = " com.shop.Orders.place jakarta.servlet.Servlet.service";

  private final Totals totals = new Totals();
  private final SiteSeries series = new SiteSeries("shop", totals);

  @Test
  void namesPoolAndItsCaller() {
    assertThat(
            parked(
                "java.util.concurrent.SynchronousQueue.poll"
                    + " com.zaxxer.hikari.util.ConcurrentBag.borrow"
                    + " com.zaxxer.hikari.pool.HikariPool.getConnection"
                    + REQUEST))
        .contains("waiting for a connection from HikariPool, called from Orders.place");
  }

  @Test
  void namesCallerOfHttpClient() {
    assertThat(
            parked(
                "java.util.concurrent.CompletableFuture.get"
                    + " org.springframework.http.client.JdkClientHttpRequest.executeInternal"
                    + REQUEST))
        .contains(
            "waiting for an HTTP response in JdkClientHttpRequest.executeInternal,"
                + " called from Orders.place");
  }

  @Test
  void namesNestedClassesButNotAnonymousOnes() {
    assertThat(new Stack.Frame("com.shop.Orders$Pricing", "lambda$total$0").label())
        .isEqualTo("Orders.Pricing.total");
    assertThat(new Stack.Frame("com.shop.Orders$1", "run").label()).isEqualTo("Orders.run");
  }

  @Test
  void countsWaitForQueueOnlyInRequest() {
    String take = "java.util.concurrent.ArrayBlockingQueue.take com.shop.Slots.next";
    assertThat(parked(take + REQUEST)).isPresent();
    assertThat(parked(take + " java.lang.Thread.run")).isEmpty();
  }

  @Test
  void leavesOutIdleWorkersOfTomcatJettyAndQuarkus() {
    assertThat(
            List.of(
                "java.util.concurrent.locks.ReentrantLock.lockInterruptibly"
                    + " org.apache.tomcat.util.threads.ThreadPoolExecutor.getTask",
                "java.util.concurrent.Semaphore.tryAcquire org.eclipse.jetty.util.thread"
                    + ".ReservedThreadExecutor$ReservedThread.waitForTask",
                "org.jboss.threads.EnhancedQueueExecutor$ThreadBody.run"))
        .allSatisfy(frames -> assertThat(parked(frames)).isEmpty());
  }

  @Test
  void addsUpSamplesOfOneComputationToItsProcessorTime() {
    String argon = "org.bouncycastle.crypto.generators.Argon2BytesGenerator";
    String hash = " " + argon + ".generateBytes org.keycloak.Argon2PasswordHashProvider.encode";
    List<Stack> samples = new ArrayList<>();
    for (String leaf :
        List.of(
            argon + ".quarterRound",
            argon + "$Block.xor",
            "org.bouncycastle.util.Longs.rotateRight",
            "java.util.Arrays.fill")) {
      samples.addAll(Collections.nCopies(10, stack(leaf + hash)));
    }

    new HotCode(series).add(samples, START, START.plusSeconds(1), 1.5);

    assertThat(totals.descriptions.values())
        .containsExactly(
            "running Argon2BytesGenerator.generateBytes,"
                + " called from Argon2PasswordHashProvider.encode");
    assertThat(totals.sums.get("jfr_running{class=\"" + argon + "\"}"))
        .isCloseTo(1.5, within(1e-9));
  }

  @Test
  void keepsSeriesForFaultAfterMuchNoise() {
    for (int i = 0; i < 1_000; i++) {
      series.add(sleep("Noise" + i), 1, START, START.plusMillis(400), 1);
    }
    series.expire(START.plusSeconds(20));
    for (int thread = 0; thread < 10; thread++) {
      series.add(sleep("Fault"), thread, START.plusSeconds(20), START.plusMillis(20_200), 1);
    }

    assertThat(totals.sums).hasSizeLessThan(10);
    assertThat(totals.sums.get("jfr_sleep{site=\"Fault.run\"}")).isCloseTo(2, within(1e-9));
  }

  @Test
  void keepsSiteOfThresholdAfterMuchNoise() {
    totals.required.add("jfr_sleep{site=\"Watched.run\"}");
    for (int i = 0; i < 1_000; i++) {
      series.add(sleep("Noise" + i), 1, START, START.plusSeconds(1_000), 1);
    }
    series.add(sleep("Watched"), 1, START, START.plusMillis(300), 1);

    assertThat(totals.sums).hasSize(91).containsKey("jfr_sleep{site=\"Watched.run\"}");
    assertThat(totals.warnings).singleElement().asString().contains("too many sites");
  }

  @Test
  void clipsLongNamesAndKeepsThemApart() {
    String name = "X".repeat(60_000);
    Waits waits = Waits.at(stack("com." + name + "." + name + REQUEST)).orElseThrow();

    assertThat(List.of(waits.monitor(name), waits.file(name), waits.socket(name, true)))
        .allMatch(site -> site.toString().length() < 5_000);
    assertThat(sleep(name + "a").name()).isNotEqualTo(sleep(name + "b").name());
    assertThat(waits.socket(name + ":1", true)).isNotEqualTo(waits.socket(name + ":2", true));
  }

  @Test
  void recordsZeroOnlyForNamesThatEventsCanHave() {
    List<String> possible = List.of("jfr_lock_wait", "jfr_pool_wait{pool=\"HikariPool\"}");
    totals.required.addAll(possible);
    totals.required.addAll(
        List.of(
            "jfr_lock_wiat",
            "jfr_lock_wait{pool=\"a\"}",
            "jfr_lock_wait{site=~\"a\"}",
            "jfr_heap_after_gc"));

    new Zeros("shop", List.of(), totals).record(START, START.plusSeconds(9));

    assertThat(totals.sums).containsOnlyKeys(possible).containsValue(0.0);
    assertThat(totals.warnings).singleElement().asString().contains("HikariPool");
  }

  @Test
  void recordsProcessorTimeOnlyAsFarAsEventsHaveArrived() {
    Processors processors = new Processors("shop", totals, series);
    for (int second = 0; second < 10; second++) {
      processors.processTime(Duration.ofSeconds(second), START.plusSeconds(second));
    }
    processors.flush(START.plusSeconds(3));

    assertThat(totals.sums).containsEntry("jfr_process_cpu", 3.0);
  }

  @Test
  void limitsThrottledTimeToThrottledSlices() {
    Processors processors = new Processors("shop", totals, series);
    processors.throttling(new Processors.Throttling(100, 7, 0), START);
    processors.throttling(new Processors.Throttling(110, 11, 900_000_000), START.plusSeconds(1));

    assertThat(totals.sums).containsEntry("jfr_cpu_throttled", 0.4);
  }

  private static Site sleep(String type) {
    return Waits.at(stack("com.shop." + type + ".run" + REQUEST)).orElseThrow().sleep();
  }

  private static Optional<String> parked(String frames) {
    return Waits.at(stack(PARK + frames))
        .flatMap(Waits::parked)
        .map(site -> site.description() + String.join("", site.details()));
  }

  private static Stack stack(String frames) {
    return new Stack(Arrays.stream(frames.split(" ", -1)).map(SitesTest::frame).toList(), false);
  }

  private static Frame frame(String name) {
    int dot = name.lastIndexOf('.');
    return new Frame(name.substring(0, dot), name.substring(dot + 1));
  }
}
