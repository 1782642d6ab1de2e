package io.orcastrike.core;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.LoadDescription;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.loader.DescribedTests;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.testcode.Planning;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Describes a test for {@link Orca.Builder#describe}, on a thread with a time limit. */
final class TestDescriber {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final DescribedTests DESCRIBED = new DescribedTests();

  private TestDescriber() {}

  /** Closes the class loaders that were kept for later descriptions. */
  static void closeKeptTests() {
    DESCRIBED.clear();
  }

  static TestDescription describe(Orca.Builder builder, Duration timeout)
      throws TestNotFoundException {
    Orca.Builder asked = builder.copy(); // the thread may outlive this call
    TestBundle found = asked.loader.find(asked.test);
    long deadline = Clock.system().nanos() + timeout.toNanos();
    try {
      return TimeLimit.call(
          Thread.ofPlatform().name("orca-describe").daemon(),
          timeout,
          () -> {
            try (found) {
              PlanOverrides overrides = asked.settings(found).overrides();
              return DESCRIBED.use(
                  found,
                  asked.parameters,
                  asked.secrets,
                  () -> Clock.system().nanos() - deadline >= 0,
                  (loaded, given) -> description(found.address(), loaded, given, overrides));
            }
          });
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case TestNotFoundException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default ->
            throw new IllegalStateException(
                "cannot describe %s: %s".formatted(asked.test, e.getCause()), e.getCause());
      }
    } catch (TimeoutException _) {
      throw new IllegalStateException(
          "cannot describe %s: its constructor and plan did not return within %s; move slow work to setUp or prepare"
              .formatted(asked.test, Formats.duration(timeout)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while describing " + asked.test, e);
    }
  }

  private static TestDescription description(
      String address, LoadedBundle loaded, Parameters given, PlanOverrides overrides) {
    try {
      RunPlan run =
          Planning.plan(loaded, given, plan -> RunPlan.of(plan, overrides, loaded.classLoader()));
      var summary =
          new TestDescription.PlanSummary(
              run.plan().name(), LoadDescription.of(run), run.duration());
      return new TestDescription(
          address, Planning.asked(given), Optional.empty(), Optional.empty(), Optional.of(summary));
    } catch (ParameterException e) {
      if (e.missing().isEmpty() && e.missingSecret().isEmpty()) {
        throw e;
      }
      return new TestDescription(
          address, Planning.asked(given), e.missing(), e.missingSecret(), Optional.empty());
    }
  }
}
