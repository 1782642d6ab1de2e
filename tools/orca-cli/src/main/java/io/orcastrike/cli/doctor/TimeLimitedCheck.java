package io.orcastrike.cli.doctor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a check with a timeout.
 *
 * @param name the check's name
 */
record TimeLimitedCheck(String name, Duration max, Check check) implements Check {

  @Override
  public List<Diagnosis> run() throws InterruptedException {
    FutureTask<List<Diagnosis>> task = new FutureTask<>(check::run);
    Thread.ofPlatform().daemon().name("orca-doctor-" + name).start(task);
    try {
      return task.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return List.of(
          Diagnosis.trouble(
              name,
              "timed out after %s s".formatted(max.toSeconds()),
              "check the network and the server's load"));
    } catch (ExecutionException e) {
      return List.of(Diagnosis.trouble(name, String.valueOf(e.getCause()), "report this as a bug"));
    } finally {
      task.cancel(true);
    }
  }
}
