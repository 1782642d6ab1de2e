package io.orcastrike.samples.diagnosis;

import io.orcastrike.samples.diagnosis.faults.Fault;
import io.orcastrike.samples.diagnosis.faults.Site;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * A target and its load, as a pure function of a seed.
 *
 * @param onset the part of the run that passes before the fault begins
 * @param share of all requests, those that run into the fault
 */
record Draw(
    long seed,
    Fault fault,
    Site site,
    double onset,
    double share,
    boolean virtual,
    boolean timeout,
    boolean decoy) {

  /** Consecutive seeds take the kinds in turn. */
  static Draw faulty(long seed) {
    Fault fault = Fault.values()[1 + Math.floorMod(seed, Fault.values().length - 1)];
    boolean impossible = fault == Fault.PINNING && Runtime.version().feature() >= 24;
    return of(seed, impossible ? Fault.DOWNSTREAM : fault);
  }

  static Draw of(long seed, Fault fault) {
    var random = new SplittableRandom(seed);
    Site site = pick(random, List.of(Site.values()));
    double onset = random.nextInt(3) / 6.0;
    double share = Math.min(site.traffic(), pick(random, shares(fault)));
    boolean either = random.nextBoolean();
    boolean virtual =
        switch (fault) {
          case MONITOR, REENTRANT_LOCK, DEADLOCK, FULL_THREAD_POOL -> false;
          case PINNING -> true;
          default -> either;
        };
    return new Draw(
        seed, fault, site, onset, share, virtual, random.nextBoolean(), random.nextBoolean());
  }

  /** Even the least share, for two thirds of a run, is twice the 5% that p95 ignores. */
  private static List<Double> shares(Fault fault) {
    return switch (fault) {
      // Two busy processors are enough.
      case N_PLUS_ONE, EXCEPTIONS, COMPUTATION -> List.of(0.15, 0.25);
      // More would empty the pool, which is another fault.
      case LOCKED_TABLE -> List.of(0.25, 0.5);
      // Many short uses exhaust the resource, rather than a few long ones.
      case ROW_LOCK, SMALL_POOL, FULL_THREAD_POOL, PINNING -> List.of(0.5, 1.0);
      default -> List.of(0.15, 0.25, 0.5, 1.0);
    };
  }

  private static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public String toString() {
    String plant = "%s in %s, %.0f%% of requests, after %.0f%% of the run";
    return (fault == Fault.NONE
            ? "healthy"
            : String.format(Locale.ROOT, plant, fault, site, 100 * share, 100 * onset))
        + (virtual ? ", virtual" : ", platform")
        + (timeout ? ", timeout" : "")
        + (decoy ? ", decoy" : "");
  }
}
