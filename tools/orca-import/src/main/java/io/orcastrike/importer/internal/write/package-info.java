/** Writes a visit as a load test. */
@NullMarked
package io.orcastrike.importer.internal.write;

import org.jspecify.annotations.NullMarked;
