/**
 * Turns a run, a capacity search or a comparison into its {@link
 * io.orcastrike.report.internal.answer.StyledAnswer}. This package chooses the content and the
 * wording. The outputs only lay it out.
 */
@NullMarked
package io.orcastrike.report.internal.answer;

import org.jspecify.annotations.NullMarked;
