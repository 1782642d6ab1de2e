/** What the sinks, transports, loaders and probes that connect to a server share. */
@NullMarked
package io.orcastrike.core.internal.net;

import org.jspecify.annotations.NullMarked;
