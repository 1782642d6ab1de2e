package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.core.RandomCases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SteeredArrivalsTest {
  private static final int SEEDS = RandomCases.times(10);

  private static final long SECOND = 1_000_000_000L;
  private static final double[] FACTORS = {0.1, 0.5, 1, 1.5, 7};
  private static final ArrivalRate TEN = arrivalRate(perSecond(10)).hold(Duration.ofSeconds(10));

  /** Changes at whole seconds, some at once, of a profile of a few seconds. */
  private static List<LoadChange> changes(SplittableRandom random) {
    List<LoadChange> changes = new ArrayList<>();
    long second = random.nextInt(3);
    for (int i = 1 + random.nextInt(5); i > 0; i--) {
      double factor = FACTORS[random.nextInt(FACTORS.length)];
      changes.add(new LoadChange(second * SECOND, factor));
      second += random.nextInt(4);
    }
    return changes;
  }

  private static Arrivals steered(ArrivalRate profile, long seed, List<LoadChange> changes) {
    return new SteeredArrivals(Arrivals.of(profile, 1, seed), 0, changes);
  }

  /**
   * ∫ f(s)·λ(s) ds by steps of a millisecond, by another way than the code's own: f is carried
   * along, and what is left of a step is added at its end.
   */
  private static double integral(ArrivalRate profile, List<LoadChange> changes, long until) {
    double sum = 0;
    double factor = 1;
    int next = 0;
    for (long now = 0; now < until; ) {
      for (; next < changes.size() && changes.get(next).instant() <= now; next++) {
        factor = changes.get(next).factor();
      }
      long step = Math.min(1_000_000, until - now);
      double before = RandomProfiles.area(profile, 1, now / 1e9);
      now += step;
      sum += factor * (RandomProfiles.area(profile, 1, now / 1e9) - before);
    }
    return sum;
  }

  @Test
  void schedulesArrivalsBySteeredRateIntegral() {
    int looked = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ArrivalRate profile = RandomProfiles.of(seed);
      List<LoadChange> changes = changes(random);
      Arrivals arrivals = steered(profile, seed, changes);
      long end = profile.duration().toNanos();
      double total = integral(profile, changes, end);
      assertThat((double) arrivals.total()).as("seed %d", seed).isBetween(total - 1e-4, total + 1);
      for (int i = 0; i < 5 && arrivals.total() > 0; i++) {
        long number = random.nextLong(arrivals.total());
        long due = arrivals.dueNanos(number);
        assertThat(due).as("seed %d", seed).isLessThanOrEqualTo(end);
        assertThat(integral(profile, changes, due))
            .as("seed %d, number %d of %s", seed, number, changes)
            .isCloseTo(number, within(1e-4));
        looked++;
      }
    }
    assertThat(looked).isGreaterThan(3 * SEEDS);
  }

  @Test
  void changesOnlyDueTimesAfterChange() {
    for (long seed = 0; seed < SEEDS; seed++) {
      ArrivalRate plain = RandomProfiles.of(seed);
      ArrivalRate profile = seed % 2 == 0 ? plain : plain.poisson();
      List<LoadChange> changes = changes(new SplittableRandom(seed));
      Arrivals before = steered(profile, seed, changes.subList(0, changes.size() - 1));
      Arrivals after = steered(profile, seed, changes);
      long instant = changes.getLast().instant();
      long last = Long.MIN_VALUE;
      for (long n = 0; n < after.total(); n++) {
        long due = after.dueNanos(n);
        if (n < before.total() && before.dueNanos(n) < instant) {
          assertThat(due).as("seed %d, number %d", seed, n).isEqualTo(before.dueNanos(n));
        } else {
          assertThat(due).as("seed %d, number %d", seed, n).isGreaterThanOrEqualTo(instant);
        }
        assertThat(due).as("seed %d, number %d", seed, n).isGreaterThanOrEqualTo(last);
        last = due;
      }
    }
  }

  @Test
  void changesArrivalCountWithRate() {
    assertThat(steered(TEN, 1, List.of(new LoadChange(4 * SECOND, 1.5))).total()).isEqualTo(130);
    assertThat(steered(TEN, 1, List.of(new LoadChange(4 * SECOND, 0.1))).total()).isEqualTo(46);
    Arrivals doubled = steered(TEN, 1, List.of(new LoadChange(4 * SECOND, 2)));
    assertThat(doubled.dueNanos(40)).isEqualTo(4_000_000_000L);
    assertThat(doubled.dueNanos(41)).isEqualTo(4_050_000_000L);
  }

  @Test
  void endsAtMaxDuration() {
    ArrivalRate cut = TEN.maxDuration(Duration.ofSeconds(7));
    LoadChange doubled = new LoadChange(2 * SECOND, 2);
    assertThat(steered(cut, 1, List.of(doubled)).total()).isEqualTo(120);
    assertThat(steered(cut, 1, List.of(doubled, new LoadChange(9 * SECOND, 5))).total())
        .isEqualTo(120);
  }

  @Test
  void appliesLastOfSimultaneousChanges() {
    List<LoadChange> changes = List.of(new LoadChange(SECOND, 0.5), new LoadChange(SECOND, 3));
    assertThat(steered(TEN, 1, changes).total()).isEqualTo(10 + 270);
    assertThat(LoadChange.factorAt(changes, SECOND - 1)).isEqualTo(1);
    assertThat(LoadChange.factorAt(changes, SECOND)).isEqualTo(3);
  }

  @Test
  void requiresChangesInOrder() {
    List<LoadChange> changes =
        List.of(new LoadChange(5 * SECOND, 2), new LoadChange(4 * SECOND, 1));
    assertThatThrownBy(() -> steered(TEN, 1, changes))
        .hasMessageContaining("out of order: 4,000,000,000 ns after 5,000,000,000 ns");
  }

  @Test
  void keepsPoissonDistributionAtSteeredRate() {
    ArrivalRate profile = arrivalRate(perSecond(40)).hold(Duration.ofSeconds(60)).poisson();
    List<LoadChange> changes =
        List.of(
            new LoadChange(10 * SECOND, 3),
            new LoadChange(20 * SECOND, 0.5),
            new LoadChange(35 * SECOND, 6));
    Arrivals arrivals = steered(profile, 20_261_126, changes);
    double[] distances = new double[(int) arrivals.total() - 1];
    double before = integral(profile, changes, arrivals.dueNanos(0));
    long at = arrivals.dueNanos(0);
    for (int n = 0; n < distances.length; n++) {
      long due = arrivals.dueNanos(n + 1);
      double there = before + piece(changes, at, due) * 40;
      distances[n] = there - before;
      before = there;
      at = due;
    }
    double expected = 40 * (10 + 3 * 10 + 0.5 * 15 + 6 * 25);
    assertThat((double) arrivals.total())
        .as("more than the plan has points for")
        .isCloseTo(expected, within(4 * Math.sqrt(expected)));
    assertThat(PoissonSpacingTest.kolmogorovSmirnov(distances, x -> 1 - Math.exp(-x)))
        .isLessThan(1.36);
  }

  /** Returns ∫ f ds between two instants. */
  private static double piece(List<LoadChange> changes, long from, long to) {
    double sum = 0;
    double factor = 1;
    long at = from;
    for (LoadChange change : changes) {
      if (change.instant() > at) {
        sum += factor * (Math.min(to, change.instant()) - at) / 1e9;
        at = Math.min(to, change.instant());
      }
      factor = change.factor();
    }
    return sum + factor * (to - at) / 1e9;
  }

  @Test
  void supportsRandomAccessBeyondPlan() {
    ArrivalRate profile = arrivalRate(perSecond(30)).hold(Duration.ofSeconds(4)).poisson();
    List<LoadChange> changes = List.of(new LoadChange(SECOND, 9));
    Arrivals inOrder = steered(profile, 7, changes);
    long[] due = new long[(int) inOrder.total()];
    for (int n = 0; n < due.length; n++) {
      due[n] = inOrder.dueNanos(n);
    }
    assertThat(due).isSorted().hasSizeGreaterThan(500);
    SplittableRandom random = new SplittableRandom(3);
    for (int i = 0; i < 200; i++) {
      int n = random.nextInt(due.length);
      assertThat(inOrder.dueNanos(n)).isEqualTo(due[n]);
      assertThat(steered(profile, 7, changes).dueNanos(n)).isEqualTo(due[n]);
    }
  }

  @Test
  void countsNumbersDueBeforeAnInstant() {
    List<LoadChange> changes =
        List.of(
            new LoadChange(2 * SECOND, 2),
            new LoadChange(4 * SECOND, 0.5),
            new LoadChange(6 * SECOND, 0.1));
    Arrivals arrivals = steered(TEN, 1, changes);
    assertThat(arrivals.dueBefore(8 * SECOND)).isEqualTo(20 + 40 + 10 + 2);
    assertThat(arrivals.dueBefore(3 * SECOND)).isEqualTo(40);
  }
}
