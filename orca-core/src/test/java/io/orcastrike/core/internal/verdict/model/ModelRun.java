package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A plan, a target and drones generated from a seed, and the run that results. */
public final class ModelRun {
  private final long seed;
  private final Design design;
  private final Fault fault;
  private final Disturbance generator;
  private final List<Limit> limits = new ArrayList<>();
  private final History healthy;
  private final History undisturbed;
  private final History history;

  private ModelRun(long seed, BiFunction<Design, Fault, Fault> choice) {
    RandomGenerator random = new SplittableRandom(seed);
    this.seed = seed;
    design = Design.draw(random);
    healthy = Simulation.run(design, Fault.NONE, Disturbance.NONE, seed);
    fault =
        choice.apply(
            design, random.nextInt(5) < 2 ? Fault.NONE : Fault.draw(random, design, healthy));
    generator = random.nextInt(5) > 0 ? Disturbance.NONE : Disturbance.draw(random, design);
    for (int i = Design.pick(random, 0, 0, 1, 2, 4); i > 0; i--) {
      limits.add(Limit.draw(random, design, healthy));
    }
    if (random.nextInt(3) == 0) {
      limits.clear();
      limits.addAll(Limit.recommended(design, healthy).subList(0, Design.pick(random, 2, 3)));
    }
    undisturbed = hasFault() ? Simulation.run(design, fault, Disturbance.NONE, seed) : healthy;
    history = isDisturbed() ? Simulation.run(design, fault, generator, seed) : undisturbed;
  }

  /**
   * Draws a run. Three in five have a fault, one in five has a disturbed drone, and one in three
   * has the thresholds that the guides recommend.
   */
  public static ModelRun of(long seed) {
    return new ModelRun(seed, (_, drawn) -> drawn);
  }

  /** Returns Orca's report of this run, if its plan had any further thresholds. */
  public RunReport report(Threshold... added) {
    return new Replay(plan(added), design, history, generator).report();
  }

  /** Returns Orca's report of this run, if each drone delivered seconds after the previous. */
  RunReport reportWithSkew(double seconds) {
    return new Replay(plan(), design, history, generator).reportWithSkew(seconds);
  }

  /** Returns Orca's report of the same plan, with a healthy target and idle drones. */
  public RunReport baseline() {
    return new Replay(plan(), design, healthy, Disturbance.NONE).report();
  }

  /** Returns Orca's report if the target had another fault, and the plan any further thresholds. */
  RunReport reportWith(Fault other, Threshold... added) {
    return replay(other, added).report();
  }

  /** Returns Orca's report if the target had another fault, and a drone was lost as that began. */
  RunReport reportWithLostDrone(Fault other) {
    return replay(other).report(other.from());
  }

  private Replay replay(Fault other, Threshold... added) {
    return new Replay(
        plan(added), design, Simulation.run(design, other, generator, seed), generator);
  }

  Design design() {
    return design;
  }

  private RunPlan plan(Threshold... added) {
    return design.plan(
        Stream.concat(limits.stream().map(Limit::threshold), Stream.of(added)).distinct().toList());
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
