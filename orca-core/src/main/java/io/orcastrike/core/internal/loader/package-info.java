/** Reads a test's files and defines its classes, isolated from those of the host. */
@NullMarked
package io.orcastrike.core.internal.loader;

import org.jspecify.annotations.NullMarked;
