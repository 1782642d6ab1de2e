package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * The pass and fail counts of a check. Only those of {@code no leaks} include the warm-up.
 *
 * <p>Immutable.
 *
 * @param scenario the scenario that contains the check
 * @param name the check's name
 * @param passed how often it passed
 * @param failed how often it did not
 * @param failedWithRequest how many of those failures belong to a request that failed too. The
 *     default threshold on checks leaves them out, since the error rate counts that request
 */
@Experimental
public record CheckResult(
    String scenario, String name, long passed, long failed, long failedWithRequest) {}
