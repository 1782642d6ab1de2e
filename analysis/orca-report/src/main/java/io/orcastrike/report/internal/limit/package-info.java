/** Threshold results in the form that answers, charts and comparisons share. */
@NullMarked
package io.orcastrike.report.internal.limit;

import org.jspecify.annotations.NullMarked;
