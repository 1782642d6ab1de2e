package io.orcastrike.cli;

import io.orcastrike.core.Run;
import io.orcastrike.core.config.RunState;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A run that notes what is asked of it, and refuses to triple the rate. */
public record SteeredRun(List<String> asked) implements Run {
  public SteeredRun() {
    this(new CopyOnWriteArrayList<>());
  }

  @Override
  public String id() {
    return "20261126-120000-7f3a";
  }

  @Override
  public SteeringResponse steer(SteeringCommand command, String by) {
    asked.add(command.text() + " by " + by);
    return command.equals(new SteeringCommand.Rate(3))
        ? new SteeringResponse(false, "too fast for a drone")
        : new SteeringResponse(true, "doing so at 00:47");
  }

  @Override
  public void stop(String reason) {}

  @Override
  public void abort(String reason) {}

  @Override
  public void terminate(String reason) {}

  @Override
  public RunState state() {
    return RunState.RUNNING;
  }

  @Override
  public Optional<String> waitingReason() {
    return Optional.empty();
  }

  @Override
  public Optional<Progress> progress() {
    return Optional.empty();
  }

  @Override
  public Optional<RunReport> report() {
    return Optional.empty();
  }

  @Override
  public Optional<RunReport> await(Duration max) {
    return Optional.empty();
  }

  @Override
  public RunReport await() {
    throw new UnsupportedOperationException();
  }
}
