/**
 * Publishes a run's metrics to a Micrometer registry, such as the one that Spring, Quarkus or
 * Micronaut exports to Prometheus or OpenTelemetry.
 */
@NullMarked
package io.orcastrike.micrometer;

import org.jspecify.annotations.NullMarked;
