/** Streams a JVM's Flight Recorder events over JMX, and turns them into series. */
@NullMarked
package io.orcastrike.probes.internal.jfr;

import org.jspecify.annotations.NullMarked;
