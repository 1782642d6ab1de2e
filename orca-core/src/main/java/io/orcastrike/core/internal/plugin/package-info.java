/** Finds sinks and transports by the scheme of an address. {@link Plugins} is the entry point. */
@NullMarked
package io.orcastrike.core.internal.plugin;

import org.jspecify.annotations.NullMarked;
