/** Loaders for tests on the class path, in jars and in messages, and parts for writing others. */
@NullMarked
package io.orcastrike.core.loader;

import org.jspecify.annotations.NullMarked;
