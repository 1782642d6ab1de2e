/** Charts of a run, and their data. */
@NullMarked
package io.orcastrike.report.internal.chart;

import org.jspecify.annotations.NullMarked;
