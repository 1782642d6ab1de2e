package io.orcastrike.result;

/**
 * The outcome of delivering a run's results to an external system.
 *
 * <p>Immutable.
 *
 * @param sink the sink's name
 * @param complete whether all results arrived
 * @param text how many arrived and what happened to the rest
 */
public record Delivery(String sink, boolean complete, String text) {

  /** Returns the outcome as a sentence, such as {@code es is missing data: 9 of 10 arrived}. */
  public String description() {
    return "%s%s: %s".formatted(sink, complete ? "" : " is missing data", text);
  }
}
