package io.orcastrike.http.internal.exchange;

import java.io.IOException;

/**
 * Sends a request and returns the reply. One implementation uses the network. The others each wrap
 * an exchange to add one thing, such as following redirects.
 */
public interface Exchange {
  Reply send(Request request, BodyHandler handler) throws IOException, InterruptedException;
}
