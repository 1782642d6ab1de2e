package io.orcastrike.importer.internal.read;

import java.util.List;

/**
 * How a request was repeated until its status or a value of its JSON changed.
 *
 * @param errorStatuses those of the earlier responses
 */
public record Poll(
    Condition until, List<Integer> errorStatuses, long intervalMillis, long timeoutSeconds) {
  /** What only the last response had. */
  public sealed interface Condition {}

  /** The response has this status. */
  public record HasStatus(int status) implements Condition {}

  /** The response has this value at a JSON pointer. */
  public record HasValue(String pointer, String value) implements Condition {}
}
