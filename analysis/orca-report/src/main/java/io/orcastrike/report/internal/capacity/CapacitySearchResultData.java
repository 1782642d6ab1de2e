package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.SearchOutcome;
import java.time.Duration;

/** The implementation of {@link CapacitySearchResult}. */
public record CapacitySearchResultData(
    String plan,
    String test,
    CapacitySearch search,
    Duration settle,
    Duration hold,
    SearchOutcome outcome,
    Capacity capacity)
    implements CapacitySearchResult {}
