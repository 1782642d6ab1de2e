/**
 * Reporting for applications that embed Orca: {@link io.orcastrike.report.ResultFiles} writes a
 * run's files, {@link io.orcastrike.report.ProgressLog} and {@link
 * io.orcastrike.report.TextSummary} print it, {@link io.orcastrike.report.Baseline} compares it
 * with earlier runs, and {@link io.orcastrike.report.CapacityFinder} repeats it to find the highest
 * passing rate.
 */
@NullMarked
package io.orcastrike.report;

import org.jspecify.annotations.NullMarked;
