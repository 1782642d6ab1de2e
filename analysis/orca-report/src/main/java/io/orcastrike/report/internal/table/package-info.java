/**
 * The rows, columns and figures of the tables that people read. The terminal, Markdown and HTML
 * only lay them out, so a column that is added here reaches all three.
 */
@NullMarked
package io.orcastrike.report.internal.table;

import org.jspecify.annotations.NullMarked;
