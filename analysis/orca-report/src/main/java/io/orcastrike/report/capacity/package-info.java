/** What a search found: the highest load at which a test meets its thresholds. */
@NullMarked
package io.orcastrike.report.capacity;

import org.jspecify.annotations.NullMarked;
