package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * The key by which errors are grouped.
 *
 * <p>Immutable.
 *
 * @param scenario where they happened
 * @param step where they happened; empty: outside of a step
 * @param type the class of the exception, or of its root cause if it has one; {@code
 *     UsageException} if the test lacks a method, field or class
 * @param status of the response, such as 503; 0: none is known
 * @param place the line in the author's own code, such as {@code ShopTest.java:42}; empty: unknown
 */
@Experimental
public record ErrorKey(String scenario, String step, String type, int status, String place) {
  /** The key for errors that exceed the limit on groups. */
  public static final ErrorKey OTHER = new ErrorKey(Stats.OTHER, "", Stats.OTHER, 0, "");
}
