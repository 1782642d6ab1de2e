package io.orcastrike.core.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Cost;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProbeBufferTest {
  private final ProbeBuffer buffer =
      new ProbeBuffer(Clock.system(), Set.of("shop_orders"), 0, text -> text);
  private final Probe.Recorder recorder =
      buffer.recorder("shop:80", "Probe", List.of("shop", "s3cret"));

  @Test
  void masksAPasswordOnlyInTheTextOfItsProbe() {
    recorder.warn("wrong password shop");
    buffer.recorder("db", "Probe", List.of()).warn("no table shop");

    assertThat(buffer.warnings())
        .containsExactly("shop:80: wrong password ***", "db: no table shop");
  }

  @Test
  void givesEachReplicaLimitsOfItsOwn() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    for (String address : List.of("a", "b")) {
      Probe.Recorder replica = recorder.replica(address);
      for (int i = 0; i <= 100; i++) {
        replica.count(address, "calls" + i, Instant.EPOCH, Instant.ofEpochSecond(1), 1);
      }
      replica.warn("wrong password s3cret");
    }

    assertThat(buffer.take().orElseThrow().increases()).hasSize(200);
    assertThat(buffer.warnings())
        .containsExactly(
            "shop:80 at a, b: it has too many counters, so some costs are left out",
            "shop:80 at a, b: wrong password ***");
    assertThat(buffer.takeTotals().probes()).containsExactly(new ProbeResult("Probe", true));
    assertThat(buffer.takeTotals().partialCosts()).isEmpty();
  }

  @Test
  void lacksAProcessIfAReplicaRecordsNothing() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    recorder.replica("a").count("a", "calls", Instant.EPOCH, Instant.ofEpochSecond(1), 1);
    recorder.replica("b");

    assertThat(buffer.takeTotals().partialCosts()).containsOnlyKeys("calls");
  }

  @Test
  void lacksAProcessIfOneOfTwoProbesRecordsNothing() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    recorder.count("a", "calls", Instant.EPOCH, Instant.ofEpochSecond(1), 1);
    buffer.recorder("b", "Probe", List.of());

    assertThat(buffer.takeTotals().partialCosts()).containsOnlyKeys("calls");
  }

  @Test
  void keepsTheCostsOfOtherKindsOfProbeIfAReplicaWasMissed() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    Probe.Recorder replica = recorder.replica("a");
    replica.count("a", "calls", Instant.EPOCH, Instant.ofEpochSecond(1), 1);
    replica.missed("it came late");
    buffer
        .recorder("db", "DatabaseProbe", List.of())
        .count("db", "blocks", Instant.EPOCH, Instant.ofEpochSecond(1), 1);

    assertThat(buffer.takeTotals().partialCosts()).containsOnlyKeys("calls");
  }

  @Test
  void leavesSamplesOfTheCleanupOutOfTheMethods() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    buffer.end(Instant.ofEpochSecond(10));
    buffer.end(Instant.ofEpochSecond(130));

    recorder.sample(Cost.PROCESSOR_MILLIS, Instant.ofEpochSecond(9), "", "", 1);
    recorder.sample(Cost.ALLOCATED_BYTES, Instant.ofEpochSecond(11), "", "", 1);

    assertThat(buffer.takeTotals().methods()).containsOnlyKeys(Cost.PROCESSOR_MILLIS.id());
  }

  @Test
  void masksAPasswordInNamesUnlessItIsAnOrdinaryWord() {
    buffer.begin(Instant.EPOCH, Instant.EPOCH);
    for (String name : List.of("logins{password=s3cret}", "shop_orders{status=ok}")) {
      recorder.count("shop:80", name, Instant.EPOCH, Instant.ofEpochSecond(1), 1);
    }

    assertThat(buffer.take().orElseThrow().increases())
        .extracting(ProbeBatch.Increase::name)
        .containsExactly("logins{password=***}", "shop_orders{status=ok}");
  }
}
