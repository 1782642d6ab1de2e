package io.orcastrike.result.internal;

import io.orcastrike.result.Interval;
import io.orcastrike.result.SwarmInterval;

/** The implementation of {@link SwarmInterval}. */
public record SwarmIntervalData(Interval interval, int team, int lost) implements SwarmInterval {}
