/** Finds a test's files, identifies them by digest, and runs the test in its own class loader. */
@NullMarked
package io.orcastrike.core.internal.bundle;

import org.jspecify.annotations.NullMarked;
