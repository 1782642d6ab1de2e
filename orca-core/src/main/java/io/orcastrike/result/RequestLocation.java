package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * Where some of a slow run's delayed requests were.
 *
 * @param place such as {@code at a line of code} or {@code not seen}. The wording may change
 * @param requests their average number in the slow seconds
 */
@Experimental
public record RequestLocation(String place, double requests) {}
