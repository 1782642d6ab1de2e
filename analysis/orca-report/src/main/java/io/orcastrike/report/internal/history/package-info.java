/** The small records that a baseline keeps of its runs. Not part of the API. */
@NullMarked
package io.orcastrike.report.internal.history;

import org.jspecify.annotations.NullMarked;
