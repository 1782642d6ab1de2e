/**
 * Messages between leader and drones over Redis pub/sub. {@link io.orcastrike.redis.RedisTransport}
 * is the entry point.
 */
@NullMarked
package io.orcastrike.redis;

import org.jspecify.annotations.NullMarked;
