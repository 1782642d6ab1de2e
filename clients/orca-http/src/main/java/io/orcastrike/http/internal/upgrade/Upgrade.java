package io.orcastrike.http.internal.upgrade;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.wire.Switched;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A switch to another protocol (RFC 9110, section 7.8). A call whose body reader implements this
 * asks for the switch, and the reader takes over the connection.
 */
public interface Upgrade {
  /** Returns the header names to set in a request, each followed by its value. */
  List<String> fields(WireRequest request);

  /** Returns an address with HTTP's scheme in place of the other protocol's. */
  String httpAddress(String address);

  /**
   * Receives the final response within the call's step, unless its status has failed the call. If
   * the status is 101, its body is a {@link Switched}.
   */
  void accept(WireResponse response, Iteration iteration) throws IOException;

  /** Receives what masks the call's tokens, once its step has succeeded. */
  void maskWith(UnaryOperator<String> mask);
}
