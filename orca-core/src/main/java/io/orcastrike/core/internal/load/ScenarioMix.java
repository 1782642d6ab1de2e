package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.WeightedScenario;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Maps iteration numbers to scenarios. Numbers form blocks whose size is the sum of the weights. A
 * block contains each scenario as often as its weight, shuffled with the block's seed. So shares
 * are exact, and a scenario's earlier iterations can be computed without counting them.
 *
 * <p>Safe for use by many threads.
 */
final class ScenarioMix {
  private final List<WeightedScenario> scenarios;
  private final long seed;
  private final int size;

  /** The block drawn last: numbers are mostly asked for in order. */
  private volatile Block drawn;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Block(long index, int[] scenarioAt) {}

  ScenarioMix(List<WeightedScenario> scenarios, long seed) {
    this.scenarios = scenarios;
    this.seed = seed;
    this.size = scenarios.stream().mapToInt(WeightedScenario::weight).sum();
    this.drawn = draw(0);
  }

  /** Returns the index of a number's scenario. */
  int scenarioOf(long number) {
    return block(number / size).scenarioAt[(int) (number % size)];
  }

  /** Returns how many numbers below this one run a scenario that declares a feeder. */
  long ordinal(long number, Feeder<?> feeder) {
    Block block = block(number / size);
    int within = (int) (number % size);
    long rank = 0;
    for (int i = 0; i < within; i++) {
      rank += declares(feeder).test(scenarios.get(block.scenarioAt[i])) ? 1 : 0;
    }
    return number / size * weight(feeder) + rank;
  }

  /** Returns the number at which a feeder's ordinal is reached: the inverse of {@link #ordinal}. */
  long numberOf(long ordinal, Feeder<?> feeder) {
    long weight = weight(feeder);
    Block block = draw(ordinal / weight);
    long rank = ordinal % weight;
    for (int i = 0; i < size; i++) {
      if (declares(feeder).test(scenarios.get(block.scenarioAt[i])) && rank-- == 0) {
        return ordinal / weight * size + i;
      }
    }
    throw new AssertionError("scenario not found in its block");
  }

  private long weight(Feeder<?> feeder) {
    return scenarios.stream().filter(declares(feeder)).mapToLong(WeightedScenario::weight).sum();
  }

  private static Predicate<WeightedScenario> declares(Feeder<?> feeder) {
    return scenario -> scenario.feeders().contains(feeder);
  }

  private Block block(long index) {
    Block block = drawn;
    if (block.index != index && scenarios.size() > 1) {
      block = draw(index);
      drawn = block;
    }
    return block;
  }

  /** Builds a block with a Fisher-Yates shuffle. */
  private Block draw(long index) {
    int[] order = new int[size];
    int place = 0;
    for (int scenario = 0; scenario < scenarios.size(); scenario++) {
      for (int i = 0; i < scenarios.get(scenario).weight(); i++) {
        order[place++] = scenario;
      }
    }
    if (scenarios.size() > 1) {
      SplittableRandom random = new SplittableRandom(Seeds.fold(seed, index));
      for (int i = size - 1; i > 0; i--) {
        int other = random.nextInt(i + 1);
        int moved = order[i];
        order[i] = order[other];
        order[other] = moved;
      }
    }
    return new Block(index, order);
  }
}
