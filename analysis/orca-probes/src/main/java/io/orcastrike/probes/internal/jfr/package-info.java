/** Watches a JVM over JMX, and turns its gauges and Flight Recorder events into series. */
@NullMarked
package io.orcastrike.probes.internal.jfr;

import org.jspecify.annotations.NullMarked;
