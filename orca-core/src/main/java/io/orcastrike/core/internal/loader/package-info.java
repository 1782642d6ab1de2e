/** Reads a test's files and defines its classes, apart from those of the host. */
@NullMarked
package io.orcastrike.core.internal.loader;

import org.jspecify.annotations.NullMarked;
