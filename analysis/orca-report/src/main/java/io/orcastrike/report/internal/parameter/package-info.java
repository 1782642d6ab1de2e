/** Decides which parameters tell two runs apart. */
@NullMarked
package io.orcastrike.report.internal.parameter;

import org.jspecify.annotations.NullMarked;
