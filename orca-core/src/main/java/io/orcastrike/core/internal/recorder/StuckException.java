package io.orcastrike.core.internal.recorder;

/** The error of a request that got no answer after the load. It is recorded, but never thrown. */
public final class StuckException extends Exception {
  private static final long serialVersionUID = 1;

  public StuckException() {
    this("no response in the time allowed after the load or a ramp down; see grace(...)");
  }

  private StuckException(String message) {
    super(message, null, false, false);
  }

  /** Returns the error of a request whose response had begun. */
  public static StuckException ofUnfinishedResponse() {
    return new StuckException(
        "the response began, but did not end in the time allowed after the load or a ramp down; see"
            + " grace(...)");
  }

  /** Returns the error of a request that was overdue when the run was aborted. */
  public static StuckException ofAbortedRun() {
    return new StuckException("the request had not finished when the run was aborted");
  }
}
