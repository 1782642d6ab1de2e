package io.orcastrike.core.internal.export;

import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.internal.CustomValuesData;
import java.util.HashMap;
import java.util.Map;

/** Finds the values that a distribution has gained between two moments of a run. */
public final class Increase {
  private Increase() {}

  /** Returns the values that only the later distribution has. */
  public static Distribution between(Distribution earlier, Distribution later) {
    Map<Long, Long> known = new HashMap<>();
    earlier.buckets().forEach(bucket -> known.put(bucket.upTo(), bucket.count()));
    DistributionBuilder added = new DistributionBuilder();
    for (Distribution.Bucket bucket : later.buckets()) {
      long count = bucket.count() - known.getOrDefault(bucket.upTo(), 0L);
      if (count > 0) {
        added.record(bucket.upTo(), count);
      }
    }
    return added.build();
  }

  /** Returns the values that only the later custom distribution has. */
  public static CustomValues between(CustomValues earlier, CustomValues later) {
    return new CustomValuesData(
        later.isShare(),
        between(((CustomValuesData) earlier).scaled(), ((CustomValuesData) later).scaled()));
  }
}
