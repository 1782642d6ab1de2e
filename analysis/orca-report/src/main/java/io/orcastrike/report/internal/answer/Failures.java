package io.orcastrike.report.internal.answer;

import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.UserLeftException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Set;

/** What the failed requests of a run have in common. */
record Failures(RunReport report) {
  private static final Set<String> UNREACHABLE =
      Set.of(
          ConnectException.class.getName(),
          NoRouteToHostException.class.getName(),
          UnknownHostException.class.getName());

  static boolean couldNotConnect(ErrorGroup error) {
    return UNREACHABLE.contains(error.key().type());
  }

  /** Tells whether the test made a user leave. */
  static boolean isDeparture(ErrorGroup error) {
    return error.key().type().equals(UserLeftException.class.getName());
  }

  /**
   * Tells whether nothing succeeded, and every error was a failure to connect or made a user leave.
   */
  boolean wasUnreachable() {
    return neverSucceeded()
        && report.errors().stream().anyMatch(Failures::couldNotConnect)
        && report.errors().stream().allMatch(error -> couldNotConnect(error) || isDeparture(error));
  }

  boolean neverSucceeded() {
    return report.measured().succeeded() + report.warmUp().succeeded() == 0;
  }

  boolean mostlyTimedOut() {
    return 2 * report.measured().timeouts() > report.measured().failed();
  }
}
