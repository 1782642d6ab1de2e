/** Loaders for tests on the class path, in jars and in messages. */
@NullMarked
package io.orcastrike.core.loader;

import org.jspecify.annotations.NullMarked;
