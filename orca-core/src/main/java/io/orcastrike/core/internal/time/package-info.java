/** A clock for runs in tests, which a pause of the JVM must not disturb. */
@NullMarked
package io.orcastrike.core.internal.time;

import org.jspecify.annotations.NullMarked;
