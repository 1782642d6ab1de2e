/** Provides the transport for the addresses of Redis. */
@NullMarked
package io.orcastrike.redis.internal;

import org.jspecify.annotations.NullMarked;
