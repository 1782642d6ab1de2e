package io.orcastrike.core.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Cost;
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
