package io.orcastrike.core.internal.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.RandomCases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests both state machines in virtual time, under every kind of fault. */
class SimulationTest {
  /** With fewer than 170, some situations do not occur. */
  private static final int SEEDS = Math.max(170, RandomCases.times(85));

  private static final int POOLS = RandomCases.times(50);

  /** Seeds in which a mistake shows soon enough. */
  private static final int MAX_SEEDS = 500;

  /** A quick sample, of seeds that the slow tests do not reach. */
  @Test
  void preservesInvariantsInAFewRunsAndPools() {
    assertThat(Simulation.run(SEEDS, 10).went).isPositive();
    assertThat(Simulation.runPool(POOLS, 3).went).isPositive();
  }

  /** No answer reaches a drone for 5 s, so it leaves before it knows of its place. */
  @Test
  void findsItsDronesAgainIfOneNeverHeardOfItsPlace() {
    assertThat(Simulation.run(1_708, 1).went).isPositive();
  }

  @Test
  @Tag("slow")
  void preservesInvariantsUnderFaults() {
    Tally counts = Simulation.run(0, SEEDS);
    // Enough must have happened, or nothing was tried.
    assertThat(counts.went).isGreaterThan(SEEDS / 2);
    assertThat(counts.complete).isGreaterThan(SEEDS / 3);
    assertThat(counts.losing).isGreaterThan(SEEDS / 4);
    assertThat(counts.carriedOn).isGreaterThan(SEEDS / 25);
    assertThat(counts.recovered).isGreaterThan(SEEDS / 15);
    assertThat(counts.lapsed).isGreaterThan(SEEDS / 10);
    assertThat(counts.discarded).isGreaterThan(SEEDS / 25);
    assertThat(counts.ordered).isGreaterThan(SEEDS / 25);
    assertThat(counts.joinedSlices).isGreaterThan(SEEDS / 50);
    assertThat(counts.unfit).isGreaterThan(SEEDS / 50);
    assertThat(counts.heldTooLong).isPositive();
    assertThat(counts.paused).isGreaterThan(SEEDS / 10);
    assertThat(counts.faultyStores).isGreaterThan(SEEDS / 10);
    assertThat(counts.unreportedWrites).isGreaterThan(SEEDS / 25);
  }

  @Test
  @Tag("slow")
  void keepsAPoolFairUnderRefusalsAndRestarts() {
    Tally counts = Simulation.runPool(0, POOLS);

    assertThat(counts.went).isGreaterThan(POOLS);
    assertThat(counts.restarts).isGreaterThan(5 * POOLS);
    assertThat(counts.askedAgain).isGreaterThan(POOLS / 3); // about 0.5 for each pool
    assertThat(counts.overLimits).isGreaterThan(POOLS / 5);
    assertThat(counts.missedExits).isLessThan(counts.runs / 20);
    assertThat(counts.notReplaced).isLessThan(counts.runs / 50);
  }

  /**
   * Some show only in a {@link Situations situation}. A drone's name as key: two machines have one
   * name, and both make the load of one place; a restarted drone alone does no harm, for it cannot
   * enter a run that has gone. Control messages without order: own heartbeats heard twice count a
   * drone as lost too soon. Of a drone that follows old starts nothing else is unsafe, since losses
   * are only appended, orders only rise and GO counts for one T0; but it waits for a T0 that is
   * past. A snapshot across the end of warm-up: what was due after it counts as warm-up.
   */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("long")
  void detectsEveryInjectedBug(Mistake mistake) {
    assertThatThrownBy(() -> Simulation.run(mistake.from(), MAX_SEEDS, mistake))
        .hasCauseInstanceOf(Violation.class)
        .hasMessageStartingWith("seed ");
  }
}
