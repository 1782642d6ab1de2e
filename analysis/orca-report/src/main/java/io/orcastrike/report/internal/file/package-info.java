/** Formats and writes the files of a run, a comparison and a search. */
@NullMarked
package io.orcastrike.report.internal.file;

import org.jspecify.annotations.NullMarked;
