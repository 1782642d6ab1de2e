/** Provides the sink for addresses that start with {@code elasticsearch:}. */
@NullMarked
package io.orcastrike.elasticsearch.internal.plugin;

import org.jspecify.annotations.NullMarked;
