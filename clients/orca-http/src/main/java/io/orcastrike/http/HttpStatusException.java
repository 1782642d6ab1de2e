package io.orcastrike.http;

import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.session.HttpSettings;
import java.io.IOException;

/**
 * A response had a status of 400 or more that the call does not accept.
 *
 * <p>Immutable.
 */
public final class HttpStatusException extends IOException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final transient Response response;

  HttpStatusException(Response response, HttpSettings client) {
    super(response + advice(response, client));
    this.response = response;
  }

  private static String advice(Response response, HttpSettings client) {
    return response.status() == 403
            && client.origin().secure()
            && client.wire().tls().engines().mayMissCertificateRequest()
        ? "; the server has not asked for the client certificate; if it asks only for some paths,"
            + " use HTTP/1.1 and call tlsVersion(\"TLSv1.2\")"
        : "";
  }

  /** Returns the status. */
  @Override
  public int status() {
    return response.status();
  }

  /** Returns the response. It has a body even if the call was set to stream or discard it. */
  public Response response() {
    return response;
  }

  @Override
  public String responseText() {
    return response.responseText();
  }
}
