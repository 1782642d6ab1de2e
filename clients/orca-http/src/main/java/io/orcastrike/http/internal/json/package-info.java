/** Reads and writes JSON: values at a pointer, and the objects of a test. */
@NullMarked
package io.orcastrike.http.internal.json;

import org.jspecify.annotations.NullMarked;
