/**
 * Describes faults and thresholds in words, and selects those that an answer shows. It reads only
 * the values of a result, and no rule depends on the wording.
 */
@NullMarked
package io.orcastrike.result.internal.wording;

import org.jspecify.annotations.NullMarked;
