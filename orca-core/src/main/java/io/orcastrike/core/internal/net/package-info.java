/** Connection errors and time limits, shared by sinks, transports, loaders and probes. */
@NullMarked
package io.orcastrike.core.internal.net;

import org.jspecify.annotations.NullMarked;
