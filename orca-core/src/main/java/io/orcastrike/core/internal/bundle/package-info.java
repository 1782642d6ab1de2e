/** Identifies a test's files by digest, calls its code, and keeps its secrets out of results. */
@NullMarked
package io.orcastrike.core.internal.bundle;

import org.jspecify.annotations.NullMarked;
