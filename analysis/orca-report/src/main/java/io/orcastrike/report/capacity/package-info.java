/** The result of a capacity search: the highest load at which a test meets its thresholds. */
@NullMarked
package io.orcastrike.report.capacity;

import org.jspecify.annotations.NullMarked;
