/** Warms up the client against servers on loopback. */
@NullMarked
package io.orcastrike.http.internal.warmup;

import org.jspecify.annotations.NullMarked;
