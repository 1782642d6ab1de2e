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
public record Delivery(String sink, boolean complete, String text) {}
