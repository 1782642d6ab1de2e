package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * A probe that was asked to watch a run.
 *
 * @param type the simple name of its class, such as {@code JvmProbe}
 * @param hasData whether it recorded anything after the warm-up
 */
@Experimental
public record ProbeResult(String type, boolean hasData) {}
