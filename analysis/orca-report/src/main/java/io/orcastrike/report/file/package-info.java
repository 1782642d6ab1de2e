/** The files of a run, for machines, for build servers and for people. */
@NullMarked
package io.orcastrike.report.file;

import org.jspecify.annotations.NullMarked;
