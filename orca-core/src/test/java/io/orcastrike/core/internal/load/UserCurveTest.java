package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Users;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UserCurveTest {
  private static final Users UP_AND_DOWN =
      users(0)
          .rampTo(4, Duration.ofSeconds(4))
          .hold(Duration.ofSeconds(1))
          .rampTo(1, Duration.ofSeconds(3))
          .hold(Duration.ofSeconds(1));

  @Test
  void givesEachPacedUserItsOwnSlot() {
    for (int count = 1; count <= 100; count++) {
      UserCurve paced =
          new UserCurve(
              LoadProfile.users(count).hold(Duration.ofHours(1)).pacing(Duration.ofNanos(count)),
              1);

      assertThat(
              LongStream.range(0, count)
                  .map(user -> (paced.firstWait(user, user) + user) % paced.pacing()))
          .hasSize(count)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void spreadsTheFewUsersBeforeSpike() {
    UserCurve spike =
        new UserCurve(
            LoadProfile.users(5).rampTo(1_000, Duration.ofHours(1)).pacing(Duration.ofSeconds(10)),
            1);

    assertThat(LongStream.range(0, 5).map(user -> spike.firstWait(user, 0) / 1_000_000_000L))
        .containsExactlyInAnyOrder(0L, 2L, 4L, 6L, 8L);
  }

  @Test
  void skipsNoChangeAndStopsOnlyAtChangesAndStages() {
    for (double scale : new double[] {1, 0.3, 2.5}) {
      UserCurve curve = new UserCurve(UP_AND_DOWN, scale);
      long end = UP_AND_DOWN.duration().toNanos();
      for (long now = 0; now < end; now = curve.nextChange(now)) {
        long next = curve.nextChange(now);
        assertThat(next).isGreaterThan(now);
        assertThat(curve.active(next - 1)).isEqualTo(curve.active(now));
        if (curve.active(next) == curve.active(now)) {
          assertThat(next / 1e9).as("the end of a stage").isIn(4.0, 5.0, 8.0);
        }
      }
      assertThat(curve.nextChange(end)).isEqualTo(Long.MAX_VALUE);
    }
  }

  @Test
  void addsUsersDuringRampUp() {
    UserCurve curve = new UserCurve(UP_AND_DOWN, 1);

    assertThat(curve.active(millis(999))).isZero();
    assertThat(curve.active(millis(1_000))).isEqualTo(1);
    assertThat(curve.active(millis(3_999))).isEqualTo(3);
    assertThat(curve.active(millis(4_000))).isEqualTo(4);
    assertThat(curve.active(millis(4_999))).isEqualTo(4);
    assertThat(curve.maxUsers()).isEqualTo(4);
  }

  @Test
  void removesUsersDuringRampDown() {
    UserCurve curve = new UserCurve(UP_AND_DOWN, 1);

    assertThat(curve.active(millis(5_000))).isEqualTo(4);
    assertThat(curve.active(millis(5_001))).isEqualTo(3);
    assertThat(curve.active(millis(6_001))).isEqualTo(2);
    assertThat(curve.active(millis(8_500))).isEqualTo(1);
  }

  @Test
  void hasNoUsersOutsideProfile() {
    UserCurve curve = new UserCurve(UP_AND_DOWN, 1);

    assertThat(curve.active(-1)).isZero();
    assertThat(curve.active(millis(9_000))).isZero();
  }

  @Test
  void supportsStepChanges() {
    UserCurve curve =
        new UserCurve(users(1).rampTo(5, Duration.ZERO).hold(Duration.ofSeconds(1)), 1);

    assertThat(curve.active(0)).isEqualTo(5);
    assertThat(curve.maxUsers()).isEqualTo(5);
  }

  @Test
  void endsAtMaxDuration() {
    UserCurve curve = new UserCurve(UP_AND_DOWN.maxDuration(Duration.ofSeconds(2)), 1);

    assertThat(curve.active(millis(1_999))).isEqualTo(1);
    assertThat(curve.active(millis(2_000))).isZero();
  }

  @Test
  void keepsAtLeastOneUserAtAnyScale() {
    UserCurve curve = new UserCurve(users(3).hold(Duration.ofSeconds(1)), 0.01);

    assertThat(curve.active(0)).isEqualTo(1);
    assertThat(curve.maxUsers()).isEqualTo(1);
    assertThat(new UserCurve(users(3).hold(Duration.ofSeconds(1)), 2.5).active(0)).isEqualTo(8);
  }

  @Test
  void neverExceedsMaxUsers() {
    for (int percent = 1; percent <= 300; percent++) {
      UserCurve curve = new UserCurve(UP_AND_DOWN, percent / 100.0);
      for (int time = 0; time < 9_000; time += 100) {
        assertThat(curve.active(millis(time))).isLessThanOrEqualTo(curve.maxUsers());
      }
    }
  }

  private static long millis(long time) {
    return time * 1_000_000;
  }
}
