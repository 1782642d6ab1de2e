/** Reads Prometheus pages and turns them into series. */
@NullMarked
package io.orcastrike.probes.internal.prometheus;

import org.jspecify.annotations.NullMarked;
