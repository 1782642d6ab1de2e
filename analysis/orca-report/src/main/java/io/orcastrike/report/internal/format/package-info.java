/** Numbers, thresholds and steps as text, the same on the page, in Markdown and on the terminal. */
@NullMarked
package io.orcastrike.report.internal.format;

import org.jspecify.annotations.NullMarked;
