package io.orcastrike.benchmarks.diagnosis;

import io.orcastrike.benchmarks.diagnosis.faults.Fault;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A target and its load, as a pure function of a seed.
 *
 * @param site where the fault is planted, unless it {@linkplain Fault#site has its own}
 * @param onset the part of the run that passes before the fault begins
 * @param share of all requests, those that run into the fault
 */
record Draw(long seed, Fault fault, Site site, double onset, double share, Set<Trait> traits) {

  /** What a draw may have besides its fault. The README describes each. */
  enum Trait {
    VIRTUAL,
    TIMEOUT,
    DECOY,
    EXPORTS,
    USERS
  }

  static List<Fault> faults() {
    return Arrays.stream(Fault.values()).filter(fault -> fault != Fault.NONE).toList();
  }

  static Draw of(long seed, Fault fault) {
    var random = new SplittableRandom(seed);
    Site site = pick(random, List.of(Site.ofRequests()));
    double onset = random.nextInt(3) / 6.0;
    double share = Math.min(site.traffic(), pick(random, shares(fault)));
    Set<Trait> traits = EnumSet.allOf(Trait.class);
    traits.removeIf(_ -> random.nextBoolean());
    switch (fault) {
      case MONITOR, REENTRANT_LOCK, DEADLOCK -> traits.remove(Trait.VIRTUAL);
      // Exports would fill the pool themselves.
      case FULL_THREAD_POOL -> traits.removeAll(Set.of(Trait.VIRTUAL, Trait.EXPORTS));
      default -> {}
    }
    return new Draw(seed, fault, site, onset, share, traits);
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Even the least share, for two thirds of a run, is twice the 5% that p95 ignores. */
  private static List<Double> shares(Fault fault) {
    return switch (fault) {
      // Two busy processors are enough.
      case N_PLUS_ONE, EXCEPTIONS, COMPUTATION -> List.of(0.15, 0.25);
      case MISSING_INDEX -> List.of(0.15);
      // More would empty the pool, which is another fault.
      case LOCKED_TABLE, IDLE_TRANSACTION -> List.of(0.25, 0.5);
      // Many short uses exhaust the resource, rather than a few long ones.
      case ROW_LOCK, SMALL_POOL, FULL_THREAD_POOL, SECOND_CONNECTION, BUSY_MACHINE, SLOW_LOGGING ->
          List.of(0.5, 1.0);
      // Every purchase.
      case FUTURE, ASYNC -> List.of(0.5);
      default -> List.of(0.15, 0.25, 0.5, 1.0);
    };
  }

  private static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public String toString() {
    String plant = "%s in %s, share %.0f%%, after %.0f%% of the run";
    return (fault == Fault.NONE
            ? "healthy"
            : String.format(Locale.ROOT, plant, fault, fault.site(site), 100 * share, 100 * onset))
        + " "
        + traits.toString().toLowerCase(Locale.ROOT);
  }
}
