/** Runs probes, keeps their series, and finds what coincided with slow responses. */
@NullMarked
package io.orcastrike.core.internal.probe;

import org.jspecify.annotations.NullMarked;
