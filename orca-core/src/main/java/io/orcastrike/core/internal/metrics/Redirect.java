package io.orcastrike.core.internal.metrics;

/**
 * Where a redirected request ended.
 *
 * <p>Immutable.
 *
 * @param expected whether it is no reason for a warning
 */
public record Redirect(String path, boolean expected) {}
