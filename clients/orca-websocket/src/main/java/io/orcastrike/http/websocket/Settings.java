package io.orcastrike.http.websocket;

import io.orcastrike.api.client.JoinGuard;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The settings of {@link WebSockets.Builder}. */
record Settings(
    List<String> subprotocols,
    boolean compression,
    Duration timeout,
    @Nullable Duration pingInterval,
    int maxMessage,
    int bufferMessages,
    long bufferBytes,
    Set<Integer> closeCodes,
    JoinGuard guard) {}
