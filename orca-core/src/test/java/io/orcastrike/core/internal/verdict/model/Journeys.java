package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.model.Design.logUniform;
import static io.orcastrike.core.internal.verdict.model.Design.pick;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.verdict.model.Design.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws runs whose visitors stay for minutes, and think between their requests. */
final class Journeys {
  private static final double FOR_EVER = 1e6;

  /** Each second of a run costs time. */
  private static final int MAX_SECONDS = 600;

  private Journeys() {}

  /** Draws until a run lies within its family's {@link JourneyLimits}. */
  static ModelRun of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    // What is chosen here does not become rare by being discarded more often.
    boolean isOpen = random.nextBoolean();
    boolean isEndless = !isOpen && random.nextInt(5) < 2;
    Kind usual = pick(random, Kind.PLAIN, Kind.CAUGHT);
    int steps = (int) logUniform(random, 4, 51);
    Fault.Type type =
        pick(
            random,
            Fault.Type.ERRORS,
            Fault.Type.ERRORS,
            Fault.Type.TIMEOUTS,
            Fault.Type.HANG,
            Fault.Type.SLOW,
            Fault.Type.SATURATION);
    for (int draw = 0; draw < ModelRun.MAX_DRAWS; draw++) {
      Optional<ModelRun> run =
          draw(seed, design(random, isOpen, visits(random, steps, usual, isEndless)), type, random);
      if (run.isPresent()) {
        return run.get();
      }
    }
    throw new AssertionError("seed %s: no draw is within the limits".formatted(seed));
  }

  private static Optional<ModelRun> draw(
      long seed, Design design, Fault.Type type, RandomGenerator random) {
    if (!JourneyLimits.fits(design)) {
      return Optional.empty();
    }
    TargetModel.Quirks quirks = TargetModel.Quirks.draw(random);
    History healthy = TargetModel.run(design, quirks, Fault.NONE, Disturbance.NONE, seed);
    if (!JourneyLimits.isHealthy(design, healthy)) {
      return Optional.empty();
    }
    ModelRun.Family family = ModelRun.familyOf(seed);
    boolean isBroken = family == ModelRun.Family.BROKEN;
    int holdingFor = isBroken ? 0 : Math.min(design.measured() / 3, pick(random, 0, 0, 0, 5));
    Thresholds source = new Thresholds(random, design, healthy, holdingFor);
    List<Threshold> thresholds = new ArrayList<>(source.forRetries());
    for (int i = pick(random, 0, 1, 2, 4); i > 0; i--) {
      (random.nextBoolean() ? source.onRequests() : source.any()).ifPresent(thresholds::add);
    }
    Disturbance generator =
        family == ModelRun.Family.DISTURBED ? Disturbance.draw(random, design) : Disturbance.NONE;
    ModelRun run =
        new ModelRun(
            seed, family, design, quirks, thresholds, Fault.NONE, generator, healthy, healthy);
    return isBroken
        ? Optional.of(run.with(fault(random, type, design, healthy)))
            .filter(JourneyLimits::isBroken)
        : Optional.of(run);
  }

  private static List<Design.Visit> visits(
      RandomGenerator random, int maxSteps, Kind usual, boolean isEndless) {
    return IntStream.rangeClosed(1, pick(random, 1, 1, 2))
        .mapToObj(
            i ->
                visit(
                    random,
                    "journey" + i,
                    random.nextInt(maxSteps / 2, maxSteps + 1),
                    usual,
                    isEndless))
        .toList();
  }

  private static Design design(RandomGenerator random, boolean isOpen, List<Design.Visit> visits) {
    double length = visits.stream().mapToDouble(JourneyLimits::length).max().orElseThrow();
    int seconds = (int) Math.clamp(length * logUniform(random, 0.2, 10), 20, MAX_SECONDS);
    int warmUp = random.nextInt(3) == 0 ? 1 + random.nextInt(seconds / 3) : 0;
    int steps = visits.stream().mapToInt(visit -> visit.steps().size()).max().orElseThrow();
    double visitors = logUniform(random, 500, 6_000) / steps;
    LoadProfile profile =
        isOpen
            ? open(random, visitors / seconds, ofSeconds(seconds))
            : closed(random, (int) Math.clamp(visitors * length / seconds, 2, 500), seconds);
    int grace = pick(random, -1, -1, -1, 5, 30, Math.min(MAX_SECONDS, (int) (2 * length)));
    profile = (grace < 0 ? profile : profile.grace(ofSeconds(grace))).warmUp(ofSeconds(warmUp));
    return new Design(
        List.of(new Design.Load("load", profile, visits)),
        seconds,
        warmUp,
        grace >= 0 ? grace : isOpen ? (int) length : 30,
        pick(random, 1, 1, 3));
  }

  private static LoadProfile open(RandomGenerator random, double rate, Duration time) {
    return pick(
        random,
        arrivalRate(perSecond(rate)).hold(time),
        arrivalRate(perSecond(rate)).hold(time).poisson(),
        arrivalRate(perSecond(rate / 5)).rampTo(perSecond(rate), time));
  }

  private static LoadProfile closed(RandomGenerator random, int users, int seconds) {
    Duration ramp = ofSeconds(seconds / 5);
    return pick(
        random,
        users(users).hold(ofSeconds(seconds)),
        users(1).rampTo(users, ramp).hold(ofSeconds(seconds).minus(ramp)));
  }

  private static Design.Visit visit(
      RandomGenerator random, String name, int length, Kind usual, boolean isEndless) {
    double think = logUniform(random, 0.3, 60);
    List<Design.Step> steps = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      steps.add(
          new Design.Step(
              "%s-page%s-step".formatted(name, i),
              random.nextInt(5) == 0 ? pick(random, Kind.values()) : usual,
              random.nextInt(12) == 0 ? random.nextDouble(0.3, 2) : logUniform(random, 0.005, 0.2),
              i > 0 && random.nextInt(6) == 0 ? pick(random, 0.05, 0.3) : 1,
              i > 0 && random.nextInt(4) == 0 ? 0 : think));
    }
    // Of those who set out, all, a half or a tenth get to the end.
    double leaving = isEndless ? 0 : 1 - Math.pow(pick(random, 1.0, 1.0, 0.5, 0.1), 1.0 / length);
    return new Design.Visit(name, pick(random, 1, 1, 4), 1, steps, leaving, isEndless);
  }

  /** Returns a fault of one late step, or of the whole target in one period. */
  private static Fault fault(
      RandomGenerator random, Fault.Type type, Design design, History healthy) {
    List<Design.Step> steps = Design.pickOf(random, design.visits().toList()).steps();
    Design.Step late = steps.get(random.nextInt(steps.size() * 2 / 3, steps.size()));
    boolean isOfOne = random.nextInt(3) > 0;
    Set<String> struck =
        isOfOne
            ? Set.of(late.name())
            : design
                .visits()
                .flatMap(visit -> visit.steps().stream())
                .map(Design.Step::name)
                .collect(Collectors.toSet());
    double length = design.measured() * random.nextDouble(0.35, 0.7);
    double from =
        isOfOne && random.nextBoolean()
            ? 0
            : random.nextDouble(design.warmUp(), design.seconds() - length);
    double to = from == 0 || random.nextBoolean() ? FOR_EVER : from + length;
    double rate =
        (1.0 + healthy.calls().filter(call -> struck.contains(call.step().name())).count())
            / healthy.end();
    double amount =
        switch (type) {
          case ERRORS -> pick(random, 0.4, 0.8, 1.0);
          case TIMEOUTS -> pick(random, 10, 30, 60);
          case SATURATION -> rate * random.nextDouble(0.2, 0.6);
          default -> logUniform(random, 3, 20);
        };
    return new Fault(
        type, struck, isOfOne && type == Fault.Type.ERRORS ? late.name() : "", from, to, 0, amount);
  }
}
