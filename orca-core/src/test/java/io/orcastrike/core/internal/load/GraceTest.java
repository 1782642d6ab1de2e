package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraceTest {
  private static final LoadProfile ARRIVALS = arrivalRate(perSecond(1)).hold(ofSeconds(60));
  private static final LoadProfile USERS = users(1).hold(ofSeconds(60));

  /** Times are in seconds. Without a request, the iteration is thinking. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # load,  grace, max, since load, unanswered, timeout, decision
          arrivals,      ,    , 599,    ,    , WAIT
          arrivals,      ,    , 600,    ,    , INTERRUPT
          arrivals,   900,    , 899,    ,    , WAIT
          arrivals,      ,  60,  30,    ,    , INTERRUPT
          arrivals,      , 100,  69,    ,    , WAIT
          arrivals,      , 100,  70,    ,    , INTERRUPT
          users,         ,    ,  29,    ,    , WAIT
          users,         ,    ,  30,    ,    , INTERRUPT
          arrivals,      ,    ,  29, 500,   0, WAIT
          arrivals,      ,    ,  30, 500,   0, STUCK
          arrivals,      ,    , 200,  29,   0, WAIT
          arrivals,      ,    , 200,  30,   0, STUCK
          arrivals,      ,    , 200,  90,  90, WAIT
          arrivals,      ,    , 200,  91,  90, STUCK
          arrivals,   120,    , 119, 119,   0, WAIT
          arrivals,   120,    , 125,   4,   0, INTERRUPT
          arrivals,   120,    , 120,  40,   0, WAIT
          arrivals,   120,    , 200, 120,   0, STUCK
          users,         ,    ,  30,  29,   0, WAIT
          users,         , 300,  40,  45, 120, WAIT
          users,         ,    ,  45,  45,  60, WAIT
          users,         ,  60,  30,  45,  60, STUCK
          users,        5,    ,   5,   4,   0, INTERRUPT
          users,        5,    ,   5,   5,  60, STUCK
          users,        0,    ,   0,  29,   0, INTERRUPT
          users,        0,    ,   0,  30,   0, STUCK
          """)
  void decidesAboutARunningIteration(
      String load,
      @Nullable Long planned,
      @Nullable Long max,
      long sinceLoad,
      @Nullable Long unanswered,
      @Nullable Long timeout,
      Grace.Decision decision) {
    LoadProfile profile = load.equals("users") ? USERS : ARRIVALS;
    Grace grace =
        Grace.of(
            planned == null ? profile : profile.grace(ofSeconds(planned)),
            Optional.ofNullable(max).map(Duration::ofSeconds));

    assertThat(
            unanswered == null || timeout == null
                ? grace.decide(nanos(sinceLoad))
                : grace.decide(nanos(sinceLoad), nanos(unanswered), nanos(timeout), 0))
        .isEqualTo(decision);
  }

  @Test
  void waitsOnlyBrieflyInAStoppedRun() {
    assertThat(Grace.of(ARRIVALS.grace(ofMinutes(20)), Optional.empty()).stopped(0))
        .returns(nanos(5), Grace::period)
        .returns(nanos(30), Grace::deadline);
  }

  @Test
  void countsThatWaitFromTheStop() {
    assertThat(Grace.of(ARRIVALS, Optional.empty()).stopped(nanos(120)))
        .returns(nanos(125), Grace::period)
        .returns(nanos(150), Grace::deadline);
  }

  @Test
  void comparesWithEarlierCallsIfThereIsNoGracePeriod() {
    Grace grace = Grace.of(USERS.grace(Duration.ZERO), Optional.empty());

    assertThat(grace.decide(0, nanos(5), 0, nanos(2))).isEqualTo(Grace.Decision.INTERRUPT);
    assertThat(grace.decide(0, nanos(7), 0, nanos(2))).isEqualTo(Grace.Decision.STUCK);
  }

  @Test
  void failsAnOverdueRequestThatBeganWithinAShortGracePeriod() {
    Grace grace = Grace.of(ARRIVALS.grace(ofSeconds(15)), Optional.empty());

    assertThat(grace.decide(nanos(14), nanos(9), 0, nanos(1))).isEqualTo(Grace.Decision.WAIT);
    assertThat(grace.decide(nanos(15), nanos(10), 0, nanos(1))).isEqualTo(Grace.Decision.STUCK);
    assertThat(grace.decide(nanos(15), nanos(10), 0, nanos(4))).isEqualTo(Grace.Decision.INTERRUPT);
  }

  @Test
  void endsARequestWithAnEndlessTimeout() {
    Grace grace = Grace.of(ARRIVALS, Optional.empty());

    assertThat(grace.decide(grace.deadline(), grace.deadline() - grace.period(), Long.MAX_VALUE, 0))
        .isEqualTo(Grace.Decision.STUCK);
  }

  private static long nanos(long seconds) {
    return ofSeconds(seconds).toNanos();
  }
}
