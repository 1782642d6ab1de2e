package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.result.Load;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;

/**
 * The settings and result of a capacity search.
 *
 * @param plan the plan's name
 * @param test where the test came from
 * @param planned the plan's highest load, of only those workloads that the search varies
 * @param search how the loads were chosen
 * @param settle the time in each trial before evaluation starts
 * @param hold how long each load was held
 * @param outcome how the search ended
 * @param capacity what was found
 * @param warnings what trials with these settings may miss, what the answer leaves out, and what
 *     the sinks of the trials could not do
 */
@RecordBuilder
public record CapacitySearchResult(
    String plan,
    String test,
    Load planned,
    CapacitySearch search,
    Duration settle,
    Duration hold,
    SearchOutcome outcome,
    Capacity capacity,
    List<String> warnings) {}
