package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PartitionTest {
  private static final int MAX_DRONES = 17;

  @Test
  void partitionsDueTimesExactly() {
    for (long seed = 0; seed < 12; seed++) {
      ArrivalRate profile = RandomProfiles.of(seed);
      for (ArrivalRate spaced : List.of(profile, profile.poisson())) {
        List<Long> whole = due(Arrivals.of(spaced, 1, seed), new Partition(0, 1));
        for (int drones = 1; drones <= MAX_DRONES; drones++) {
          List<Long> union = new ArrayList<>();
          for (int drone = 0; drone < drones; drone++) {
            Partition partition = new Partition(drone, drones);
            List<Long> own = due(Arrivals.of(spaced, 1, seed), partition);
            assertThat((long) own.size()).isEqualTo(partition.count(whole.size()));
            union.addAll(own);
          }
          union.sort(null);
          assertThat(union).as("%d drones, seed %d", drones, seed).isEqualTo(whole);
        }
      }
    }
  }

  @Test
  void partitionsIterationNumbersExactly() {
    SplittableRandom random = new SplittableRandom(1);
    for (int drones = 1; drones <= MAX_DRONES; drones++) {
      for (int i = 0; i < 100; i++) {
        long total = random.nextInt(100);
        long sum = 0;
        for (int drone = 0; drone < drones; drone++) {
          int place = drone;
          int of = drones;
          long counted = LongStream.range(0, total).filter(n -> n % of == place).count();
          assertThat(new Partition(drone, drones).count(total)).isEqualTo(counted);
          sum += counted;
        }
        assertThat(sum).isEqualTo(total);
      }
    }
  }

  @Test
  void partitionsSharedIterationsEvenWithFewerUsersThanDrones() {
    for (int drones = 1; drones <= MAX_DRONES; drones++) {
      for (int users : new int[] {1, 2, 3, 16, 40}) {
        for (int total : new int[] {1, 5, 1_000}) {
          Schedule schedule = schedule(iterations(total).users(users));
          long sum = 0;
          for (int drone = 0; drone < drones; drone++) {
            sum += schedule.planned(new Partition(drone, drones)).orElseThrow();
          }
          assertThat(sum).as("%d drones, %d users", drones, users).isEqualTo(total);
        }
      }
    }
  }

  @Test
  void assignsSharedIterationsOnlyToDronesWithUsers() {
    Schedule schedule = schedule(iterations(10).users(2));

    assertThat(schedule.includes(new Partition(1, 3))).isTrue();
    assertThat(schedule.includes(new Partition(2, 3))).isFalse();
    assertThat(schedule.planned(new Partition(2, 3))).hasValue(0);
    assertThat(schedule.planned(new Partition(1, 3))).hasValue(5);
  }

  @Test
  void plansNoIterationsForUsers() {
    assertThat(schedule(users(3).hold(Duration.ofSeconds(1))).planned()).isEmpty();
  }

  @Test
  void validatesPositionInTeam() {
    assertThatThrownBy(() -> new Partition(3, 3)).hasMessageContaining("between 0 and 2, was 3");
    assertThatThrownBy(() -> new Partition(-1, 3)).isInstanceOf(IllegalArgumentException.class);
  }

  private static Schedule schedule(LoadProfile profile) {
    return Plans.runPlan(Plans.of(profile, _ -> {})).schedules().get(0);
  }

  private static List<Long> due(Arrivals arrivals, Partition partition) {
    List<Long> due = new ArrayList<>();
    for (long n = partition.number(); n < arrivals.total(); n += partition.of()) {
      due.add(arrivals.dueNanos(n));
    }
    return due;
  }
}
