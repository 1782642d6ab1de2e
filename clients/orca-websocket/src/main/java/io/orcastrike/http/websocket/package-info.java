/** WebSocket and STOMP for load tests: blocking calls in which each wait is a timed step. */
@NullMarked
package io.orcastrike.http.websocket;

import org.jspecify.annotations.NullMarked;
