/** The thread dumps that a probe reports for a JVM's request threads, and their bounded history. */
@NullMarked
package io.orcastrike.probes.internal.profile;

import org.jspecify.annotations.NullMarked;
