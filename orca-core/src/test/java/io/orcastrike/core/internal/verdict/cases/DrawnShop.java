package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/**
 * A shop with two requests, a load of a minute and at most one fault, drawn from a seed. It knows
 * nothing of the verdict's rules. Times are seconds of the run.
 *
 * @param users 0 for arrivals
 * @param isDisrupted whether a disruption excuses 00:20 to 00:45
 * @param step the request that has the fault; empty for both
 */
record DrawnShop(
    int users,
    int pauseMillis,
    boolean isDisrupted,
    Trouble trouble,
    String step,
    double from,
    double until) {
  static final int SECONDS = 60;
  static final List<String> STEPS = List.of("home", "pay");
  static final String CHECK = "is right";

  enum Trouble {
    NONE,
    FREEZE,
    /** Calls take 4 s. */
    SLOWNESS,
    ERRORS,
    TIMEOUTS,
    WRONG_PAGES
  }

  static DrawnShop draw(RandomGenerator random, Trouble... among) {
    double from = random.nextDouble(3, 40);
    return new DrawnShop(
        pick(random, 0, 0, 4, 8, 20),
        pick(random, 100, 500),
        random.nextBoolean(),
        pick(random, among),
        pick(random, "", "pay"),
        from,
        from + pick(random, 0.001, 0.3, 4.0, 9.0, 15.0, 30.0));
  }

  @SafeVarargs
  static <T> T pick(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  DrawnShop withUsers(int other) {
    return new DrawnShop(other, pauseMillis, isDisrupted, trouble, step, from, until);
  }

  DrawnShop with(Trouble other, String otherStep, double otherUntil) {
    return new DrawnShop(users, pauseMillis, isDisrupted, other, otherStep, from, otherUntil);
  }

  RunReport run(List<Threshold> limits) throws Exception {
    return run(limits, (_, _) -> false);
  }

  /** Runs it, without the fault in the calls of some names that begin at some times. */
  RunReport run(List<Threshold> limits, BiPredicate<String, Double> isMended) throws Exception {
    Cases shop = new Cases() {};
    shop.plan
        .load(
            "load",
            users == 0 ? Cases.open(5, SECONDS) : LoadProfile.users(users).hold(ofSeconds(SECONDS)))
        .scenario(
            "buy",
            it -> {
              for (String name : STEPS) {
                double now = shop.now();
                boolean strikes =
                    (step.isEmpty() || step.equals(name)) && now >= from && now < until;
                try {
                  call(
                      shop,
                      it,
                      name,
                      strikes && !isMended.test(name, now) ? trouble : Trouble.NONE);
                } catch (IOException _) {
                  // as with continueOnFailure(), so that one request's failure does not hide the
                  // other's
                }
                it.pause(ofMillis(pauseMillis));
              }
            });
    if (isDisrupted) {
      shop.plan
          .disrupt("deploy", ofSeconds(20), () -> {})
          .threshold(recovery("deploy").below(ofSeconds(25)));
    }
    limits.forEach(shop.plan::threshold);
    return shop.run.run(shop.plan.build(), 1);
  }

  private void call(Cases shop, Iteration it, String name, Trouble now) throws Exception {
    switch (now) {
      case NONE, WRONG_PAGES -> shop.call(it, name, 50);
      case FREEZE -> shop.call(it, name, 50 + shop.frozen(from, until - from, Integer.MAX_VALUE));
      case SLOWNESS -> shop.call(it, name, 4_000);
      case ERRORS -> shop.refuse(it, name, 50);
      case TIMEOUTS -> shop.timeOut(it, name, 5_000);
    }
    it.check(CHECK, now != Trouble.WRONG_PAGES);
  }
}
