/** Names the metrics that Micrometer and OpenTelemetry both receive. */
@NullMarked
package io.orcastrike.core.internal.export;

import org.jspecify.annotations.NullMarked;
