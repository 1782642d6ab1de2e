/** Probes that watch the system under test: its Prometheus metrics and its Flight Recorder. */
@NullMarked
package io.orcastrike.probes;

import org.jspecify.annotations.NullMarked;
