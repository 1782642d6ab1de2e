/**
 * Puts faults and thresholds into words, and chooses those of an answer. It reads only the values
 * of a result, and no rule reads what it writes.
 */
@NullMarked
package io.orcastrike.result.internal.wording;

import org.jspecify.annotations.NullMarked;
