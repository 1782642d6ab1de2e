package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A plan, a target and a generator drawn from a seed, with what really happened. */
public record ModelRun(
    long seed,
    Family family,
    Design design,
    TargetModel.Quirks quirks,
    List<Threshold> thresholds,
    Fault fault,
    Disturbance generator,
    History history,
    History healthy) {

  /** What is true of a run, and so which verdicts are right. */
  public enum Family {
    HEALTHY,
    BROKEN,
    DISTURBED
  }

  static final int MAX_DRAWS = 5_000;

  /** Draws until a run lies within its family's {@link Limits}. */
  public static ModelRun of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Family family = familyOf(seed);
    int kind = random.nextInt(Faults.KINDS);
    for (int draw = 0; draw < MAX_DRAWS; draw++) {
      Optional<ModelRun> run = draw(seed, family, kind, random.split()).filter(Limits::hold);
      if (run.isPresent()) {
        return run.get();
      }
    }
    throw new AssertionError("seed %s: no draw is within the limits".formatted(seed));
  }

  /** Two of five runs are healthy, two broken, and one has a disturbed generator. */
  static Family familyOf(long seed) {
    return Family.values()[Math.floorMod(seed, 5) / 2];
  }

  private static Optional<ModelRun> draw(
      long seed, Family family, int kind, RandomGenerator random) {
    Design drawn = Design.draw(random);
    boolean hasBlip = family != Family.BROKEN && kind % 3 == 0;
    int holdingFor =
        hasBlip || random.nextInt(3) == 0
            ? random.nextInt(2, Math.clamp(drawn.measured() / 3, 3, 30))
            : 0;
    Optional<Faults.Drawn> faulty =
        family == Family.BROKEN
            ? Faults.broken(kind, random, drawn)
            : Optional.of(
                new Faults.Drawn(
                    drawn, hasBlip ? Faults.blip(random, drawn, holdingFor) : Fault.NONE));
    if (faulty.isEmpty() || !Limits.mayHold(family, faulty.get(), holdingFor)) {
      return Optional.empty();
    }
    Design design = faulty.get().design();
    Fault fault = faulty.get().fault();
    TargetModel.Quirks quirks = TargetModel.Quirks.draw(random);
    History healthy = TargetModel.run(design, quirks, Fault.NONE, Disturbance.NONE, seed);
    if (!Limits.isHealthy(design, healthy)) {
      return Optional.empty();
    }
    Thresholds source = new Thresholds(random, design, healthy, holdingFor);
    List<Threshold> thresholds = new ArrayList<>();
    if (hasBlip) {
      Optional<Threshold> tolerant =
          fault.type() == Fault.Type.OUTAGE
              ? source.errorRate(Selector.ALL)
              : source.latency(Selector.ALL);
      if (tolerant.isEmpty()) {
        return Optional.empty();
      }
      thresholds.add(tolerant.get());
    }
    for (int i = Design.pick(random, 0, 1, 2, 4); i > 0; i--) {
      source.any().ifPresent(thresholds::add);
    }
    thresholds.addAll(source.forRetries());
    History history =
        fault == Fault.NONE
            ? healthy
            : TargetModel.run(design, quirks, fault, Disturbance.NONE, seed);
    Disturbance generator =
        family == Family.DISTURBED ? Disturbance.draw(random, design) : Disturbance.NONE;
    return Optional.of(
        new ModelRun(seed, family, design, quirks, thresholds, fault, generator, history, healthy));
  }

  /** Returns Orca's report of this run. */
  public RunReport report() {
    return report(design.drones(), Mistake.NONE);
  }

  /** Returns Orca's report of the same plan, with a healthy target and an idle generator. */
  public RunReport baseline() {
    return Replay.of(
        design.plan(thresholds, seed),
        design,
        healthy,
        Disturbance.NONE,
        design.drones(),
        Mistake.NONE);
  }

  RunReport report(int drones, Mistake mistake) {
    History played =
        generator == Disturbance.NONE
            ? history
            : TargetModel.run(design, quirks, fault, generator, seed);
    return Replay.of(
        design.plan(mistake.applyTo(thresholds, design), seed),
        design,
        played,
        generator,
        drones,
        mistake);
  }

  ModelRun with(Fault other) {
    History changed = TargetModel.run(design, quirks, other, Disturbance.NONE, seed);
    return new ModelRun(
        seed, family, design, quirks, thresholds, other, generator, changed, healthy);
  }

  ModelRun with(Disturbance other) {
    return new ModelRun(seed, family, design, quirks, thresholds, fault, other, history, healthy);
  }

  ModelRun with(Threshold added) {
    return withOnly(Stream.concat(thresholds.stream(), Stream.of(added)).toList());
  }

  ModelRun withOnly(List<Threshold> all) {
    return new ModelRun(seed, family, design, quirks, all, fault, generator, history, healthy);
  }

  @Override
  public String toString() {
    return "seed %s, %s%n  %s%n  %s%n  thresholds %s%n  %s%n  generator: %s"
        .formatted(seed, family, design, quirks, thresholds, fault, generator);
  }
}
