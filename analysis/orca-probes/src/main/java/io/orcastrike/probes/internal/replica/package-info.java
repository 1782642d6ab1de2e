/** Finds the replicas behind a host name, and watches each of them. */
@NullMarked
package io.orcastrike.probes.internal.replica;

import org.jspecify.annotations.NullMarked;
