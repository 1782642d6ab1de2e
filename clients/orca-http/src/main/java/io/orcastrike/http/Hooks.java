package io.orcastrike.http;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.CallbackFailures;
import io.orcastrike.http.internal.session.HttpSettings;
import io.orcastrike.http.internal.wire.WireRequest;
import java.io.IOException;
import java.util.List;

/**
 * Runs the hooks of a client in their order.
 *
 * @param maxBody the most bytes of a body that a hook can read
 */
record Hooks(List<RequestHook> hooks, long maxBody) implements HttpSettings.Hook {
  @Override
  public List<String> fields(WireRequest request, RequestAddress address)
      throws IOException, InterruptedException {
    OutgoingRequest outgoing = new OutgoingRequest(request, address, maxBody);
    for (RequestHook hook : hooks) {
      try {
        hook.beforeRequest(outgoing);
      } catch (InterruptedException | UsageException e) {
        throw e;
      } catch (Exception e) {
        if (!CallbackFailures.isMistake(e)) {
          throw new IOException("beforeRequest failed: " + e, e);
        }
        UsageException mistake = new UsageException("beforeRequest failed: " + e);
        mistake.setStackTrace(e.getStackTrace()); // so that the report names the hook's line
        throw mistake;
      }
    }
    return outgoing.fields();
  }
}
