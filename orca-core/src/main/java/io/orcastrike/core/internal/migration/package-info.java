/** Converts the JSON that earlier releases stored, so that each reader knows only today's form. */
@NullMarked
package io.orcastrike.core.internal.migration;

import org.jspecify.annotations.NullMarked;
