package io.orcastrike.cli.doctor;

import io.orcastrike.core.internal.net.TimeLimit;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Runs a check with a timeout.
 *
 * @param name the check's name
 */
record TimeLimitedCheck(String name, Duration max, Check check) implements Check {

  @Override
  public List<CheckOutcome> run() throws InterruptedException {
    try {
      return TimeLimit.call(
          Thread.ofPlatform().daemon().name("orca-doctor-" + name), max, check::run);
    } catch (TimeoutException _) {
      return List.of(
          CheckOutcome.trouble(
              name,
              "timed out after %s s".formatted(max.toSeconds()),
              "check the network and the server's load"));
    } catch (ExecutionException e) {
      return List.of(
          CheckOutcome.trouble(name, String.valueOf(e.getCause()), "report this as a bug"));
    }
  }
}
