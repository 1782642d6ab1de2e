package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/** The overall outcome of a run or command, with its process exit code. */
public enum Verdict {
  /** The run completed and met every threshold. */
  PASSED(0),
  /** Orca itself failed. */
  INTERNAL_ERROR(1),
  /**
   * The command, the plan or a parameter was wrong, or an iteration found a mistake in the test.
   */
  USAGE(2),
  /** Too few drones joined, or a required server was unreachable. */
  NO_QUORUM(3),
  /**
   * No load started, because the test could not be set up or prepared, or a required sink's check
   * failed.
   */
  NOT_PREPARED(4),
  /** The run ended early: lost drones, a manual abort, endless iterations or System.exit. */
  NOT_COMPLETED(5),
  /** The drones did not generate the planned load, or may have affected a threshold's result. */
  INVALID(98),
  /** Lost data could change a threshold's result, or the test itself is why one did not pass. */
  INCONCLUSIVE(98),
  /** The service broke a threshold, or its users abandoned a workload. */
  FAILED(99),
  /** Stopped by Ctrl-C or on request, with the full result up to that point. */
  INTERRUPTED(130),
  /** Stopped by a termination signal, with the result up to that point. */
  TERMINATED(143),
  /** A smoke run showed that the test works. It does not say how the service does under load. */
  SMOKE_OK(0),
  /** In a smoke run, too many requests or iterations failed, or data was wrong or missing. */
  SMOKE_BROKEN(99);

  private final int exitCode;

  Verdict(int exitCode) {
    this.exitCode = exitCode;
  }

  /** Returns the exit code of a process that ends with this verdict. */
  public int exitCode() {
    return exitCode;
  }

  /** Tells whether this is {@link #PASSED} or {@link #FAILED}, which speak of the service. */
  @Experimental
  public boolean judgesService() {
    return this == PASSED || this == FAILED;
  }

  /** Tells whether a run with this verdict ran to its end, or until a threshold aborted it. */
  @Experimental
  public boolean reachedEnd() {
    return switch (this) {
      case PASSED, FAILED, INVALID, INCONCLUSIVE, SMOKE_OK, SMOKE_BROKEN -> true;
      case INTERNAL_ERROR, USAGE, NO_QUORUM, NOT_PREPARED, NOT_COMPLETED, INTERRUPTED, TERMINATED ->
          false;
    };
  }
}
