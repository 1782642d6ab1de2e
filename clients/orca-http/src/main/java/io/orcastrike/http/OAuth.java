package io.orcastrike.http;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.http.internal.encoding.BoundedCache;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.PageSummary;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.json.JsonException;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.Timeouts;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Obtains access tokens for one client from an OAuth 2 token endpoint (RFC 6749).
 *
 * <pre>{@code
 * OAuth login = http.oauth("https://login.example/token", "load-test", secret).scope("orders");
 * AccessToken service = login.token();
 * ...
 * user.request().bearer(service).get("/orders");
 * user.request().bearer(login.token(iteration, "ann", password)).get("/orders/mine");
 * }</pre>
 *
 * <p>Immutable: each setting returns a copy.
 */
@Experimental
public final class OAuth {
  private static final int MAX_BYTES = 1_000_000;

  private static final int MAX_SHOWN = 16 * 1024;
  private static final Duration DEFAULT_LIFE = Duration.ofMinutes(1);
  private static final Duration MAX_LIFE = Duration.ofDays(365);
  private static final Pattern TOKENS = Pattern.compile("(?i)(token(?:\"\\s*:\\s*\"|=))[^\"&]+");

  private final Http http;
  private final RequestAddress endpoint;
  private final String client;
  private final String secret;
  private final LongSupplier nanos;
  private final Map<String, String> fields;
  private final List<HeaderField> headers;
  private final boolean secretInBody;

  /**
   * @param nanos the time, as {@link System#nanoTime}
   */
  OAuth(Http http, String url, String client, String secret, LongSupplier nanos) {
    this.nanos = nanos;
    this.http = http;
    this.endpoint = RequestAddress.of(url);
    this.client = client;
    this.secret = secret;
    this.fields = Map.of();
    this.headers = List.of();
    this.secretInBody = false;
  }

  private OAuth(
      OAuth base, Map<String, String> fields, List<HeaderField> headers, boolean secretInBody) {
    this.nanos = base.nanos;
    this.http = base.http;
    this.endpoint = base.endpoint;
    this.client = base.client;
    this.secret = base.secret;
    this.fields = fields;
    this.headers = headers;
    this.secretInBody = secretInBody;
  }

  /** Asks for these scopes. */
  @CheckReturnValue
  public OAuth scope(String... scopes) {
    return field("scope", String.join(" ", scopes));
  }

  /** Asks for tokens for this audience. */
  @CheckReturnValue
  public OAuth audience(String audience) {
    return field("audience", audience);
  }

  /** Sets a form field of every token request, such as {@code resource}. */
  @CheckReturnValue
  public OAuth field(String name, String value) {
    Map<String, String> more = new TreeMap<>(fields);
    more.put(name, value);
    return new OAuth(this, more, headers, secretInBody);
  }

  /**
   * Adds a header to every token request. It takes the place of a header of the client.
   *
   * @throws IllegalArgumentException if name or value cannot be sent
   */
  @CheckReturnValue
  public OAuth header(String name, String value) {
    List<HeaderField> more = new ArrayList<>(headers);
    more.add(new HeaderField(name, value));
    return new OAuth(this, fields, more, secretInBody);
  }

  /** Sends client id and secret as form fields instead of by Basic authentication. */
  @CheckReturnValue
  public OAuth secretInBody() {
    return new OAuth(this, fields, headers, true);
  }

  /**
   * Returns a token of the client itself (client credentials). All users of the {@link Http} client
   * share it, if they ask with the same endpoint, credentials and settings. The first 1,000
   * different tokens are kept.
   */
  public AccessToken token() {
    return http.token(new TokenKey(this, Map.of("grant_type", "client_credentials")));
  }

  /**
   * Returns the token of the iteration's user (password grant). The user keeps it across
   * iterations, one for each endpoint, name, password and settings, up to 1,000.
   */
  public AccessToken token(Iteration iteration, String name, String password) {
    Map<String, String> form =
        Map.of("grant_type", "password", "username", name, "password", password);
    BoundedCache<TokenKey, AccessToken> tokens =
        iteration.userState(TokenKey.class, () -> new BoundedCache<>(TokenKey::newToken));
    return tokens.of(new TokenKey(this, form));
  }

  /** Like {@link #token(Iteration, String, String)}, with a secret password. */
  public AccessToken token(Iteration iteration, String name, Secret password) {
    return token(iteration, name, password.reveal());
  }

  /** Everything that identifies a token. */
  static final class TokenKey {
    private final OAuth login;
    private final Map<String, String> form;
    private final List<Object> identity;

    private TokenKey(OAuth login, Map<String, String> form) {
      this.login = login;
      this.form = form;
      this.identity =
          List.of(
              login.http,
              login.endpoint,
              login.client,
              login.secret,
              login.fields,
              login.headers,
              login.secretInBody,
              form);
    }

    AccessToken newToken() {
      return new AccessToken(login, form, login.nanos);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof TokenKey key && identity.equals(key.identity);
    }

    @Override
    public int hashCode() {
      return identity.hashCode();
    }
  }

  /** What the endpoint has granted. */
  record Grant(String token, Duration life, @Nullable String refresh) {}

  /**
   * Asks for a token.
   *
   * @param parts receives the response's status and the sizes of the bodies
   * @throws IOException if none is granted; includes the endpoint's response
   */
  Grant requestToken(Map<String, String> form, StepTimings parts)
      throws IOException, InterruptedException {
    PhaseTimings timings = new PhaseTimings();
    WireResponse reply = null;
    byte[] json;
    try (WireResponse received =
        http.connections().exchange(endpoint.origin(), request(form), timings)) {
      reply = received;
      json = new DecodedBody(received, "POST " + shown()).keep(MAX_BYTES).bytes();
    } catch (IOException e) {
      if (http.isClosed()) {
        throw new CancellationException("the HTTP client is closed");
      }
      throw new IOException("token endpoint %s failed: %s".formatted(shown(), e.getMessage()), e);
    } finally {
      parts.add(timings, reply);
    }
    String token = reply.status() / 100 == 2 ? accessToken(json) : null;
    if (token == null || token.isEmpty()) {
      String text =
          PageSummary.of(
              new String(json, StandardCharsets.UTF_8), reply.head().first("Content-Type"));
      String start = text.substring(0, Math.min(text.length(), MAX_SHOWN));
      throw new IOException(
          "token endpoint %s returned no token: http %s, %s"
              .formatted(shown(), reply.status(), TOKENS.matcher(start).replaceAll("$1***")));
    }
    return new Grant(token, life(Json.at(json, "/expires_in")), Json.at(json, "/refresh_token"));
  }

  private WireRequest request(Map<String, String> grant) {
    Map<String, String> form = new TreeMap<>(fields);
    form.putAll(grant);
    List<HeaderField> sent = new ArrayList<>();
    sent.add(new HeaderField("Accept", "application/json"));
    sent.add(new HeaderField("Content-Type", FormEncoding.TYPE));
    if (secret.isEmpty()) {
      form.put("client_id", client);
    } else if (secretInBody) {
      form.put("client_id", client);
      form.put("client_secret", secret);
    } else {
      sent.add(new HeaderField("Authorization", "Basic " + credentials()));
    }
    sent.removeIf(field -> DefaultHeaders.isAmong(headers, field.name()));
    sent.addAll(headers);
    RequestHead head = new RequestHead("POST", endpoint.target());
    boolean isOwn = endpoint.origin().equals(http.settings().origin());
    http.settings().headers().addTo(head, endpoint.origin(), isOwn, sent);
    sent.forEach(head::field);
    CallBody.Bytes body = new CallBody.Bytes(FormEncoding.of(form));
    head.framing(OptionalLong.of(body.content().length));
    return head.request(body);
  }

  private static @Nullable String accessToken(byte[] json) {
    try {
      return Json.at(json, "/access_token");
    } catch (JsonException e) {
      return null; // the caller shows the response
    }
  }

  /** Reads {@code expires_in}, which some endpoints write as a decimal or a string. */
  private Duration life(@Nullable String expiresIn) throws IOException {
    if (expiresIn == null) {
      return DEFAULT_LIFE;
    }
    try {
      double seconds = new BigDecimal(expiresIn.strip()).doubleValue();
      return Duration.ofMillis(
          (long) (Math.clamp(seconds, 1, (double) MAX_LIFE.toSeconds()) * 1_000));
    } catch (NumberFormatException e) {
      throw new IOException(
          "token endpoint %s returned an expires_in that is not a number: %s"
              .formatted(shown(), HeaderField.quoted(expiresIn)),
          e);
    }
  }

  Timeouts timeouts() {
    return http.settings().wire().timeouts();
  }

  /** Returns the endpoint's URL without its query, which may hold a secret. */
  String shown() {
    return Addresses.shown(endpoint.uri().toString());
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
