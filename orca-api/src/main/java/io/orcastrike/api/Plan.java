package io.orcastrike.api;

import io.orcastrike.api.Inspection.NamedCheck;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.Inspection.Verification;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The workloads and thresholds of a load test. Start building one with {@link #named}.
 *
 * <p>Immutable.
 */
public final class Plan {
  private final Inspection.Parts parts;

  Plan(Inspection.Parts parts) {
    this.parts = parts;
  }

  /** Begins a plan. */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /** Returns the plan's name. */
  public String name() {
    return parts.name();
  }

  /** Returns the declared targets in the order they were added; may be empty. */
  public List<Target> targets() {
    return parts.targets();
  }

  /** Returns the thresholds, in the order they were added. */
  public List<Threshold> thresholds() {
    return parts.thresholds();
  }

  Inspection.Parts parts() {
    return parts;
  }

  List<Workload> workloads() {
    return parts.workloads();
  }

  List<String> ledgers() {
    return parts.verifications().stream().map(each -> each.ledger().name()).toList();
  }

  /** Returns the thresholds on the recovery from a disruption; a valid plan has one. */
  List<Threshold> recoveries(PlannedDisruption disruption) {
    Metric recovery = Metric.recovery(disruption.name());
    return thresholds().stream().filter(each -> each.metric().equals(recovery)).toList();
  }

  /**
   * Returns the time from the start of the run to the end of the last workload, if each takes its
   * maximum duration. Grace periods are not included.
   */
  public Duration duration() {
    return workloads().stream().map(this::end).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  private Duration end(Workload workload) {
    return chain(workload).stream()
        .map(each -> each.delay().plus(each.profile().duration()))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns a workload, the one that it waits for, and so on, each at most once. */
  List<Workload> chain(Workload workload) {
    List<Workload> chain = new ArrayList<>();
    Optional<Workload> next = Optional.of(workload);
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      next = next.get().after().flatMap(this::workload);
    }
    return chain;
  }

  private Optional<Workload> workload(String named) {
    return workloads().stream().filter(each -> named.equals(each.name())).findFirst();
  }

  /**
   * Builds a plan. Validation waits until {@link #build()}, which reports every mistake.
   *
   * <p>Used by one thread at a time.
   */
  public static final class Builder {
    private final String name;
    private final List<Target> targets = new ArrayList<>();
    private final List<Workload> workloads = new ArrayList<>();
    private final List<Threshold> thresholds = new ArrayList<>();
    private final List<Verification> verifications = new ArrayList<>();
    private final List<NamedCheck> finalChecks = new ArrayList<>();
    private final List<PlannedDisruption> disruptions = new ArrayList<>();
    private final List<String> orderErrors = new ArrayList<>();

    private Builder(String name) {
      this.name = name;
    }

    /**
     * Declares a target of the load; may be repeated. A drone that is restricted to certain targets
     * refuses a plan that declares any other target, or no target.
     *
     * @param target a URL (only scheme, host and port are used) or {@code host:port}
     */
    public Builder target(String target) {
      try {
        targets.add(Target.of(target));
      } catch (IllegalArgumentException e) {
        orderErrors.add(String.valueOf(e.getMessage()));
      }
      return this;
    }

    /** Adds a workload; the scenarios that follow are its mix. */
    public Builder load(String name, LoadProfile profile) {
      workloads.add(new Workload(name, profile, List.of(), Optional.empty(), Duration.ZERO));
      return this;
    }

    /**
     * Starts the most recently added workload this long after the start of the run, or after the
     * {@linkplain #startAfter(String) workload that it waits for}. Its stages, warm-up and maximum
     * duration count from its own start.
     *
     * @param delay 0 s to 30 days
     */
    public Builder startAfter(Duration delay) {
      return replaceStart(Optional.empty(), delay);
    }

    /**
     * Starts the most recently added workload when another has finished on all drones. That is when
     * its last iteration has ended, with any outcome: journeys that outlast its load are awaited
     * for their {@linkplain LoadProfile#grace grace period}. The drones then agree on the start,
     * which takes 3 s on a swarm, and up to 0.4 s in one process.
     *
     * <p>A workload can wait for only one other. Several can wait for the same.
     */
    public Builder startAfter(String workload) {
      return replaceStart(Optional.of(workload), Duration.ZERO);
    }

    private Builder replaceStart(Optional<String> after, Duration delay) {
      if (workloads.isEmpty()) {
        orderErrors.add("call load(...) before startAfter(...)");
        return this;
      }
      Workload last = workloads.removeLast();
      if (after.isPresent() ? last.after().isPresent() : !last.delay().isZero()) {
        orderErrors.add(
            "workload \"%s\" can start after only one workload and one delay"
                .formatted(last.name()));
      }
      workloads.add(
          new Workload(
              last.name(),
              last.profile(),
              last.scenarios(),
              after.or(last::after),
              after.isPresent() ? last.delay() : delay));
      return this;
    }

    /** Adds a scenario of weight 1 to the most recently added workload. */
    public Builder scenario(String name, Scenario body) {
      return scenario(name, 1, body);
    }

    /**
     * Adds a scenario to the most recently added workload.
     *
     * @param weight its share of the workload's iterations, relative to the other weights. With
     *     weight 0, the scenario does not run, and thresholds that name it are left out.
     */
    public Builder scenario(String name, int weight, Scenario body) {
      if (workloads.isEmpty()) {
        orderErrors.add("scenario \"%s\" has no workload; call load(...) first".formatted(name));
        return this;
      }
      List<WeightedScenario> mix = new ArrayList<>(workloads.getLast().scenarios());
      mix.add(new WeightedScenario(name, weight, body, List.of()));
      return replaceMix(mix);
    }

    /** Adds a feeder to the most recently added scenario. */
    public Builder feed(Feeder<?> feeder) {
      if (workloads.isEmpty() || workloads.getLast().scenarios().isEmpty()) {
        orderErrors.add("call scenario(...) before feed(...) for " + feeder);
        return this;
      }
      List<WeightedScenario> mix = new ArrayList<>(workloads.getLast().scenarios());
      WeightedScenario last = mix.removeLast();
      List<Feeder<?>> feeders = new ArrayList<>(last.feeders());
      feeders.add(feeder);
      mix.add(new WeightedScenario(last.name(), last.weight(), last.body(), feeders));
      return replaceMix(mix);
    }

    /**
     * Adds a threshold. It replaces only a default threshold on the same figure, and only for the
     * requests that it covers. A threshold on the error rate of the whole run replaces no default
     * if its limit is 5% or less, unless it has {@code from} or {@code until}.
     */
    public Builder threshold(Threshold threshold) {
      thresholds.add(threshold);
      return this;
    }

    /**
     * Compares a ledger with what the system under test holds; at most 26 ledgers in a plan.
     *
     * <p>The reader runs on the leader, after the load and before {@link LoadTest#tearDown}. It can
     * use what {@link LoadTest#setUp} opened, but not what {@link LoadTest#prepare} opens on
     * drones. If it fails or an acknowledged write is missing, it is called again until the
     * deadline. The last call decides, and if that one fails, the run is inconclusive. One call may
     * take as long as the deadline, or one minute if that is longer. The settings of the ledger
     * given here apply to all writes to any ledger with the same name.
     *
     * @param deadline how long a write may take to appear once reading has begun; zero reads once
     */
    @Experimental
    public Builder verify(Ledger ledger, Duration deadline, Ledger.Reader reader) {
      verifications.add(new Verification(ledger, deadline, reader));
      return this;
    }

    /**
     * Checks an invariant once, on the leader, after the ledgers are verified and before {@link
     * LoadTest#tearDown}. An {@link AssertionError} fails the run. Any other exception, or taking
     * more than 10 minutes, makes it inconclusive.
     */
    @Experimental
    public Builder finalCheck(String name, FinalCheck body) {
      finalChecks.add(new NamedCheck(name, body));
      return this;
    }

    /**
     * Disturbs the system under test during the load, to see how soon it recovers. The plan also
     * needs one threshold on the {@linkplain Metric#recovery recovery}:
     *
     * <pre>{@code
     * .disrupt("restart the database", ofSeconds(30), () -> postgres.restart())
     * .threshold(recovery("restart the database").below(ofSeconds(20)))
     * }</pre>
     *
     * <p>The time from the start to that limit is the <em>excused period</em>. Other thresholds
     * ignore what ends in it, except those on writes and leaks, and those that apply {@linkplain
     * Threshold#during during} it. Excused periods must not overlap, and the load must go on for at
     * least 10 s after each.
     *
     * <p>The code runs once, on a thread of the leader. It can use what {@link LoadTest#setUp}
     * opened, but not what {@link LoadTest#prepare} opens on drones. It does not begin after the
     * run was stopped. If it still runs at the limit, the run cannot pass. If it throws, the run is
     * not completed; nor is it if the code still runs 30 s after the load, when it is interrupted.
     *
     * @param start whole seconds since the start of the run, not within the warm-up
     */
    @Experimental
    public Builder disrupt(String name, Duration start, Disruption body) {
      disruptions.add(new PlannedDisruption(name, start, body));
      return this;
    }

    /**
     * Returns the plan.
     *
     * @throws InvalidPlanException naming every mistake, with rule, value and place
     */
    @CheckReturnValue
    public Plan build() {
      Inspection.Parts parts =
          new Inspection.Parts(
              name, targets, workloads, thresholds, verifications, finalChecks, disruptions);
      return PlanRules.checked(new Plan(parts), orderErrors);
    }

    private Builder replaceMix(List<WeightedScenario> mix) {
      Workload last = workloads.removeLast();
      workloads.add(new Workload(last.name(), last.profile(), mix, last.after(), last.delay()));
      return this;
    }
  }
}
