package io.orcastrike.report.internal.table;

import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.StatsData;
import java.util.List;

/** Builds small trees of figures. */
public final class Nodes {
  private Nodes() {}

  public static Stats run(Stats... scenarios) {
    return StatsData.run(List.of(scenarios));
  }

  public static Stats scenario(String name, Stats... parts) {
    return StatsData.scenario(name, List.of(parts));
  }

  public static Stats iterations(long millis) {
    return node(Kind.ITERATIONS, "", millis);
  }

  public static Stats request(String name, long millis, Stats... phases) {
    return node(Kind.REQUEST, name, millis, phases);
  }

  /** Returns a node that succeeded ten times, each time in so many milliseconds. */
  public static Stats node(Kind kind, String name, long millis, Stats... parts) {
    DistributionBuilder times = new DistributionBuilder();
    times.record(millis * 1_000, 10);
    return StatsData.builder(kind, name)
        .succeeded(10)
        .timesMicros(times.build())
        .children(List.of(parts))
        .build();
  }

  /** Returns a group that never ended. */
  public static Stats openGroup(String name, Stats... parts) {
    return StatsData.builder(Kind.GROUP, name).children(List.of(parts)).build();
  }
}
