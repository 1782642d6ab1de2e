package io.orcastrike.http.internal.exchange;

import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Takes the body of a response off the wire. */
@FunctionalInterface
public interface BodyHandler {
  /** Reads, skips or takes over the body, and returns it if it is to be kept. */
  @Nullable KeptBody read(WireResponse response) throws IOException;
}
