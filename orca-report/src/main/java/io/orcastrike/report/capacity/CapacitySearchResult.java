package io.orcastrike.report.capacity;

import java.time.Duration;

/**
 * The settings and result of a capacity search.
 *
 * <p>Immutable.
 *
 * @param plan the plan's name
 * @param test where the test came from
 * @param search how the rates were chosen
 * @param settle the time in each trial before evaluation starts
 * @param hold how long each rate was held
 * @param outcome how the search ended
 * @param capacity what was found
 */
public record CapacitySearchResult(
    String plan,
    String test,
    CapacitySearch search,
    Duration settle,
    Duration hold,
    SearchOutcome outcome,
    Capacity capacity) {}
