package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BurstsTest {
  @ParameterizedTest
  @CsvSource({"1, 0.1", "1, 0.2", "1, 0.4", "5, 0.07", "20, 0.06", "500, 0.052"})
  void hardlyEverFindsBurstsInFailuresThatComeAtRandom(int perSecond, double share) {
    Random random = new Random(1);
    int found = 0;
    for (int run = 0; run < 200; run++) {
      Bursts bursts = new Bursts();
      WorstStretch worst = new WorstStretch();
      for (int second = 0; second < 60; second++) {
        long bad = random.doubles(perSecond).filter(it -> it < share).count();
        bursts.add(second, bad - 0.05 * perSecond);
        worst.add(second, bad - 0.05 * perSecond, true);
      }
      found += worst.stretch().map(bursts::starts).orElse(List.of()).isEmpty() ? 0 : 1;
    }

    assertThat(found).isLessThan(10);
  }

  @Test
  void listsOnlyTheFirstHundred() {
    Bursts bursts = new Bursts();
    for (int second = 0; second < 5_000; second++) {
      bursts.add(second, second % 10 == 0 ? 50 : -1);
    }

    assertThat(bursts.starts(new Stretch(0, 4_991))).hasSize(100);
  }
}
