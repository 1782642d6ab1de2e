/** Runs single iterations outside of any run. */
@NullMarked
package io.orcastrike.core.internal.debug;

import org.jspecify.annotations.NullMarked;
