package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WorstStretchTest {
  @Test
  void agreesWithTryingEveryStretchAfterEachSecond() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      int[] values = random.ints(random.nextInt(40), -6, 1 + random.nextInt(8)).toArray();
      boolean[] isExact = new boolean[values.length];
      WorstStretch worst = new WorstStretch();
      for (int second = 0; second < values.length; second++) {
        isExact[second] = seed % 2 == 0 || random.nextInt(4) > 0;
        worst.add(second, values[second], isExact[second]);

        assertThat(worst.stretch())
            .as("seed %s, second %s", seed, second)
            .isEqualTo(tryAll(Arrays.copyOf(values, second + 1), isExact));
      }
    }
  }

  private static Optional<Stretch> tryAll(int[] values, boolean[] isExact) {
    Optional<Stretch> worst = Optional.empty();
    int largest = 0;
    for (int until = 1; until <= values.length; until++) {
      for (int from = until - 1; from >= 0; from--) {
        int sum = Arrays.stream(values, from, until).sum();
        if (sum > largest && isExact[until - 1] && (from == 0 || isExact[from - 1])) {
          largest = sum;
          worst = Optional.of(new Stretch(from, until));
        }
      }
    }
    return worst;
  }
}
