/** Probes that watch the system under test: its Prometheus metrics, its JVM and its database. */
@NullMarked
package io.orcastrike.probes;

import org.jspecify.annotations.NullMarked;
