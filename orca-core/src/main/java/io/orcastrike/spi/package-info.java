/** Extension interfaces: transports, result sinks and test loaders. */
@NullMarked
package io.orcastrike.spi;

import org.jspecify.annotations.NullMarked;
