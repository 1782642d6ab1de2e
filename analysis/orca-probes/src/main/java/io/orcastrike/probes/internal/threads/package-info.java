/** Reads a JVM's thread dumps: which threads handle requests, where they are, and what they do. */
@NullMarked
package io.orcastrike.probes.internal.threads;

import org.jspecify.annotations.NullMarked;
