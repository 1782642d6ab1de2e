/** Writes files. */
@NullMarked
package io.orcastrike.report.internal.file;

import org.jspecify.annotations.NullMarked;
