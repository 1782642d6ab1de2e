/** Reads PostgreSQL's statistics of statements and sessions. */
@NullMarked
package io.orcastrike.probes.internal.postgres;

import org.jspecify.annotations.NullMarked;
