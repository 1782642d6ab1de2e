/** What answers, charts and comparisons all ask about the results of limits. */
@NullMarked
package io.orcastrike.report.internal.limit;

import org.jspecify.annotations.NullMarked;
