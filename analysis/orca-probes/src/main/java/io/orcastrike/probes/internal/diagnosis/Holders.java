package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Users;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The threads that hold a lock, or what a pool lends.
 *
 * @param dumps how many dumps they are known from
 * @param areInferred whether most of them are only known to be past the line at which others wait
 * @param areJobs whether most of them are known to handle no request
 */
record Holders(Threads all, int dumps, boolean areInferred, boolean areJobs) {
  /**
   * With fewer dumps than this, a method is named only if it has most of the holders. Otherwise the
   * most frequent method may be chance.
   */
  private static final int DUMPS_TO_RANK = 10;

  Holders(Threads all, int dumps) {
    this(all, dumps, false, false);
  }

  /**
   * Finds the users of a pool while others waited for it. Threads that are merely past the wait may
   * have returned what they borrowed, so they count only if their number fits what else was in use.
   *
   * @param dumps of one JVM
   * @param inUse how much the pool had lent; 0 if that is unknown
   */
  static Holders ofPool(String pool, List<ThreadDump> dumps, double inUse) {
    List<Users> seen =
        dumps.stream().flatMap(dump -> Stream.ofNullable(dump.users().get(pool))).toList();
    Threads holders = new Threads();
    Threads past = new Threads();
    for (Users users : seen) {
      holders.add(users.shown(), seen.size());
      past.add(users.past(), seen.size());
    }
    double shown = holders.count();
    // A pool for which threads wait has lent all that it has, so its users' number stands still.
    double lent =
        inUse > 0 ? inUse : Bottleneck.steadyLevel(seen.stream().mapToDouble(Users::count));
    boolean fits =
        lent > 0
            ? past.count() > HALF * (lent - shown) && past.count() <= (1 + NOTABLE) * (lent - shown)
            : shown < NOTABLE;
    if (fits) {
      holders.add(past);
    }
    Set<Site> ofRequests = Threads.of(dumps).by(SampledThread::site).keySet();
    Threads jobs = holders.only(thread -> !ofRequests.contains(thread.site()));
    return new Holders(
        holders, dumps.size(), fits && past.isMostOf(holders), jobs.isMostOf(holders));
  }

  /** Tells whether one method can be named. */
  boolean haveMethod() {
    return all.inUsualMethod().isMostOf(all) || dumps >= DUMPS_TO_RANK;
  }

  /** Returns those in the method that is named, or else all. */
  Threads named() {
    return haveMethod() ? all.inUsualMethod() : all;
  }
}
