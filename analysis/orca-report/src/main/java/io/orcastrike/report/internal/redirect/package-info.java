/** Compares where the requests of two runs ended. */
@NullMarked
package io.orcastrike.report.internal.redirect;

import org.jspecify.annotations.NullMarked;
