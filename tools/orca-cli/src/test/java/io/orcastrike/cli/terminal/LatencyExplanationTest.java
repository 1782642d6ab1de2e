package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Examples;
import org.junit.jupiter.api.Test;

class LatencyExplanationTest {
  @Test
  void explainsGapBetweenResponseAndServiceTime() {
    String lesson = LatencyExplanation.text(Examples.report());
    assertThat(lesson)
        .startsWith("why response time and service time differ")
        .contains("p90 response time is 577 ms, but the service time is only 288 ms");
    assertThat(lesson.lines()).allMatch(line -> line.length() <= 80);
  }
}
