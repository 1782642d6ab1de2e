/** Extension interfaces: transports, result sinks, their providers, and test loaders. */
@NullMarked
package io.orcastrike.spi;

import org.jspecify.annotations.NullMarked;
