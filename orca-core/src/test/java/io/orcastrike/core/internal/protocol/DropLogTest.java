package io.orcastrike.core.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DropLogTest {
  private final List<String> warnings = new ArrayList<>();
  private final DropLog log = new DropLog(warnings::add);

  @Test
  void warnsOnceOfEachReason() {
    List.of("a", "b", "a", "b").forEach(log::add);

    assertThat(warnings).containsExactly("a", "b");
  }

  @Test
  void stopsAtLimitAndSaysSo() {
    IntStream.range(0, 1_000).forEach(i -> log.add("version " + i));

    assertThat(warnings).hasSize(DropLog.MAX_REASONS).last().asString().endsWith("not logged");
  }
}
