package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.result.Load;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;

/** The implementation of {@link CapacitySearchResult}. */
@RecordBuilder
public record CapacitySearchResultData(
    String plan,
    String test,
    Load planned,
    CapacitySearch search,
    Duration settle,
    Duration hold,
    SearchOutcome outcome,
    Capacity capacity,
    List<String> warnings)
    implements CapacitySearchResult {}
