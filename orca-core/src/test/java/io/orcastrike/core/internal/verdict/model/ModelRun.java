package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A plan, a target and drones that are drawn from a seed, and what happens when they meet. */
public final class ModelRun {
  private final long seed;
  private final Design design;
  private final Fault fault;
  private final Disturbance generator;
  private final List<Limit> limits = new ArrayList<>();
  private final History healthy;
  private final History undisturbed;
  private final History history;

  private ModelRun(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    this.seed = seed;
    design = Design.draw(random);
    healthy = Simulation.run(design, Fault.NONE, Disturbance.NONE, seed);
    fault = random.nextInt(5) < 2 ? Fault.NONE : Fault.draw(random, design, healthy);
    generator = random.nextInt(5) > 0 ? Disturbance.NONE : Disturbance.draw(random, design);
    for (int i = Design.pick(random, 0, 0, 1, 2, 4); i > 0; i--) {
      limits.add(Limit.draw(random, design, healthy));
    }
    undisturbed = hasFault() ? Simulation.run(design, fault, Disturbance.NONE, seed) : healthy;
    history = isDisturbed() ? Simulation.run(design, fault, generator, seed) : undisturbed;
  }

  /** Draws a run. Three in five have a fault, and one in five has a disturbed drone. */
  public static ModelRun of(long seed) {
    return new ModelRun(seed);
  }

  /** Returns Orca's report of this run. */
  public RunReport report() {
    return new Replay(plan(), design, history, generator).report();
  }

  /** Returns Orca's report of the same plan, with a healthy target and idle drones. */
  public RunReport baseline() {
    return new Replay(plan(), design, healthy, Disturbance.NONE).report();
  }

  private RunPlan plan() {
    return design.plan(limits.stream().map(Limit::threshold).distinct().toList());
  }

  /** Tells whether the fault did so much harm that the target is clearly broken. */
  public boolean isBroken() {
    return truth().isBrokenBy(fault);
  }

  boolean hasFault() {
    return fault != Fault.NONE;
  }

  boolean isDisturbed() {
    return generator != Disturbance.NONE;
  }

  Truth truth() {
    return new Truth(design, history, limits);
  }

  /** Returns what would have been true with idle drones. */
  Truth undisturbedTruth() {
    return new Truth(design, undisturbed, limits);
  }

  @Override
  public String toString() {
    return "seed %s%n  %s%n  thresholds %s%n  %s%n  generator: %s"
        .formatted(seed, hasFault() ? fault : "healthy", limits, design, generator);
  }
}
