/** Reads and writes the result of a run, and replays it for a sink. */
@NullMarked
package io.orcastrike.report.file;

import org.jspecify.annotations.NullMarked;
