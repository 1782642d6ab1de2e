package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Obtains access tokens for one client from an OAuth 2 token endpoint (RFC 6749).
 *
 * <pre>{@code
 * OAuth login = http.oauth("https://login.example/token", "load-test", secret); // in prepare
 * AccessToken service = login.token();
 * ...
 * user.request().bearer(service).get("/orders");
 * user.request().bearer(login.token(iteration, "ann", password)).get("/orders/mine");
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class OAuth {
  private static final int MAX_BYTES = 1_000_000;

  private final Http http;
  private final RequestAddress endpoint;
  private final String client;
  private final String secret;
  private final LongSupplier nanos;

  /**
   * @param nanos the time, as {@link System#nanoTime}
   */
  OAuth(Http http, String url, String client, String secret, LongSupplier nanos) {
    this.nanos = nanos;
    this.http = http;
    this.endpoint = RequestAddress.of(url);
    this.client = client;
    this.secret = secret;
  }

  /** Returns a token of the client itself, for all users of the drone (client credentials). */
  public AccessToken token() {
    return new AccessToken(this, Map.of("grant_type", "client_credentials"), nanos);
  }

  /**
   * Returns the token of the iteration's user (password grant). The user keeps it across
   * iterations.
   */
  public AccessToken token(Iteration iteration, String name, String password) {
    return iteration.userState(
        this,
        () -> {
          Map<String, String> form = new LinkedHashMap<>();
          form.put("grant_type", "password");
          form.put("username", name);
          form.put("password", password);
          return new AccessToken(this, form, nanos);
        });
  }

  /** What the endpoint has granted. */
  record Grant(String token, long seconds, @Nullable String refresh) {}

  /**
   * Asks for a token.
   *
   * @throws IOException if none is granted; includes the endpoint's response
   */
  Grant requestToken(Map<String, String> fields) throws IOException, InterruptedException {
    Map<String, String> form = new TreeMap<>(fields);
    if (secret.isEmpty()) {
      form.put("client_id", client);
    }
    CallBody.Bytes body = new CallBody.Bytes(FormEncoding.of(form));
    RequestHead head =
        new RequestHead("POST", endpoint.target())
            .host(endpoint.origin())
            .field(new HeaderField("Accept", "application/json"))
            .field(new HeaderField("Content-Type", FormEncoding.TYPE));
    if (!secret.isEmpty()) {
      head.field(new HeaderField("Authorization", "Basic " + credentials()));
    }
    head.framing(OptionalLong.of(body.content().length));
    WireRequest request = new WireRequest("POST", head.bytes(), body);
    try (WireResponse reply =
        http.connections().exchange(endpoint.origin(), request, new PhaseTimings())) {
      byte[] json = new DecodedBody(reply, "POST " + endpoint.uri()).keep(MAX_BYTES).bytes();
      String token = reply.status() == 200 ? Json.at(json, "/access_token") : null;
      if (token == null) {
        throw new IOException(
            "token endpoint %s returned no token: http %s, %s"
                .formatted(
                    endpoint.uri(), reply.status(), new String(json, StandardCharsets.UTF_8)));
      }
      String life = Json.at(json, "/expires_in");
      return new Grant(
          token, life == null ? 60 : Long.parseLong(life), Json.at(json, "/refresh_token"));
    }
  }

  /** Encodes client id and secret before joining them (RFC 6749, 2.3.1). */
  private String credentials() {
    String both =
        URLEncoder.encode(client, StandardCharsets.UTF_8)
            + ":"
            + URLEncoder.encode(secret, StandardCharsets.UTF_8);
    return Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
  }
}
