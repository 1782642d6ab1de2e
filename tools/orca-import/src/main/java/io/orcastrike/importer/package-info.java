/** Generates load tests from browser recordings. */
@NullMarked
package io.orcastrike.importer;

import org.jspecify.annotations.NullMarked;
