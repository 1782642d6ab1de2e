/** What a trial of a capacity search can measure, and what its run means. */
@NullMarked
package io.orcastrike.report.internal.capacity;

import org.jspecify.annotations.NullMarked;
