/** Sizes and evaluates the trials of a capacity search. */
@NullMarked
package io.orcastrike.report.internal.capacity;

import org.jspecify.annotations.NullMarked;
