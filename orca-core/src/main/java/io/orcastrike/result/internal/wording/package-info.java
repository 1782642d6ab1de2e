/**
 * Puts faults and thresholds into words. It reads only the values of a result and decides nothing,
 * and no rule reads what it writes.
 */
@NullMarked
package io.orcastrike.result.internal.wording;

import org.jspecify.annotations.NullMarked;
