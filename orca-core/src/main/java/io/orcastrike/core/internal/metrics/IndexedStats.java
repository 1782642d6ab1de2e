package io.orcastrike.core.internal.metrics;

import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.Selector;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A tree of figures in which a request is found without a search. A rule on each request looks up
 * every name in every second.
 *
 * <p>Used by one thread at a time.
 */
public final class IndexedStats {
  private final Stats run;

  /** The requests of a scenario, or of the whole run, by name. */
  private final Map<Optional<String>, Map<String, Stats>> requests = new HashMap<>();

  /** Takes the figures of a run. */
  public IndexedStats(Stats run) {
    this.run = run;
  }

  /** Returns the whole tree. */
  public Stats run() {
    return run;
  }

  /** Returns the same as {@link StatsData#select}. */
  public Stats select(Selector of) {
    if (of.scope() != Selector.Scope.EACH_REQUEST) {
      return StatsData.select(run, of);
    }
    String name = of.step().orElseThrow();
    Stats found = requests.computeIfAbsent(of.scenario(), this::requestsOf).get(name);
    return found == null ? StatsData.builder(Stats.Kind.REQUEST, name).build() : found;
  }

  private Map<String, Stats> requestsOf(Optional<String> scenario) {
    return scenario.map(run::scenario).orElse(run).requests().stream()
        .collect(toMap(Stats::name, request -> request));
  }
}
