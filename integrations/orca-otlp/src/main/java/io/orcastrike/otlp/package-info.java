/** Exports a run's metrics to an OpenTelemetry collector, by OTLP over HTTP. */
@NullMarked
package io.orcastrike.otlp;

import org.jspecify.annotations.NullMarked;
