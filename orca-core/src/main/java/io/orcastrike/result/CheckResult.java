package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.OptionalLong;

/**
 * The pass and fail counts of a check. Only those of {@code no leaks}, and those of a smoke run,
 * include the warm-up.
 *
 * <p>Immutable.
 *
 * @param scenario the scenario that contains the check
 * @param name the check's name
 * @param passed how often it passed
 * @param failed how often it did not
 * @param failedWithRequest how many of those failures belong to a request that failed too. The
 *     default threshold on checks leaves them out, since the error rate counts that request. It is
 *     empty if the result is from an earlier release, which did not count them
 */
@Experimental
public record CheckResult(
    String scenario, String name, long passed, long failed, OptionalLong failedWithRequest) {
  /** Creates a result whose counts are all known. */
  public CheckResult(
      String scenario, String name, long passed, long failed, long failedWithRequest) {
    this(scenario, name, passed, failed, OptionalLong.of(failedWithRequest));
  }
}
