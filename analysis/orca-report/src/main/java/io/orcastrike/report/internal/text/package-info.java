/** Results and progress as text for a terminal or a log. */
@NullMarked
package io.orcastrike.report.internal.text;

import org.jspecify.annotations.NullMarked;
