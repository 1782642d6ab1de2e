package io.orcastrike.result.internal;

import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;

/** The implementation of {@link Finding}. */
public record FindingData(String text, TargetMetric metric, double share) implements Finding {}
