package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.conversation.UserConversations;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The HTTP client of one drone. Open it in {@code prepare}; the drone closes it.
 *
 * <pre>{@code
 * http = Http.to("https://shop.example").connectionsPerUser(6).open(drone);
 * ...
 * HttpUser user = http.user(iteration);
 * Response catalog = user.get("/catalog");
 * user.step("item").check(HttpCheck.bodyContains("price")).get("/items/{item}", 17);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class Http implements AutoCloseable {
  private final Client client;
  private final CallDefaults defaults;
  private final Logins logins;

  /** Whether it is to look for leaks but cannot, since it does not know the run. */
  private final boolean lacksMarks;

  Http(Client client, CallDefaults defaults, boolean lacksMarks) {
    this.lacksMarks = lacksMarks;
    this.client = client;
    this.defaults = defaults;
    this.logins = new Logins(client, defaults);
  }

  /**
   * Starts building a client.
   *
   * @param url such as {@code https://shop.example} or {@code http://127.0.0.1:8080/api}; its path
   *     is prepended to each request's path, but not to an absolute URL
   */
  public static HttpBuilder to(String url) {
    return new HttpBuilder(url);
  }

  /**
   * Returns the HTTP session of the iteration's user.
   *
   * @throws UsageException if the client {@linkplain HttpBuilder#requireNoLeaks looks for leaks},
   *     but was not opened on a drone
   */
  public HttpUser user(Iteration iteration) {
    if (lacksMarks) {
      throw new UsageException("requireNoLeaks() needs a client from open(drone), not from open()");
    }
    return new HttpUser(client.user(iteration), defaults);
  }

  /**
   * Returns a new HTTP session for calls that are not part of the load, as in {@code setUp}, {@code
   * tearDown} or a ledger's reader. Its calls are not measured, so a {@link HttpCall#check check}
   * that fails throws like a {@link HttpCall#require requirement}. It cannot open event streams.
   *
   * <pre>{@code
   * try (Http http = Http.to("https://shop.example").sharedConnections(1).open()) {
   *   return Map.of("catalog", http.unmeasured().post("/catalogs").json("/id", String.class));
   * }
   * }</pre>
   */
  public HttpUser unmeasured() {
    return new HttpUser(client.unmeasured(), defaults);
  }

  /**
   * Returns an event stream that the user keeps across iterations, and that is closed when the user
   * ends. Call this in each iteration that uses the stream. One that has ended or was lost is
   * resumed while it has {@linkplain EventStream#reconnects reconnects} left, unless it has {@link
   * HttpCall#lateHeaders}.
   *
   * @param name identifies the stream among those of the user
   * @param opener opens the stream: on first use, and again after it has ended permanently
   * @throws IOException if the stream was lost unnoticed; the next call opens a new one
   * @throws Exception if the opener throws it
   */
  public EventStream keep(Iteration iteration, String name, Callable<EventStream> opener)
      throws Exception {
    EventStream stream =
        UserConversations.keep(iteration, List.of(this, name), opener, EventStream::state);
    stream.resume();
    return stream;
  }

  /**
   * Returns a source of access tokens that uses this client and its TLS settings. An endpoint on
   * the client's target also gets the client's headers.
   *
   * @param url the URL of the token endpoint, or its path below the client's base URL, such as
   *     {@code /token}
   * @param client the client id
   * @param secret the client secret, or empty if there is none
   */
  public OAuth oauth(String url, String client, String secret) {
    Origin target = this.client.settings().origin();
    String endpoint =
        url.startsWith("/")
            ? new RequestAddress(target, this.client.route("POST", url).target()).url()
            : url;
    return new OAuth(logins, endpoint, client, secret);
  }

  /** Like {@link #oauth(String, String, String)}, with a {@link Secret}. */
  public OAuth oauth(String url, String client, Secret secret) {
    return oauth(url, client, secret.reveal());
  }

  /**
   * Returns a token that all users of this client share, and that the test's own code obtains.
   *
   * <pre>{@code
   * AccessToken token = http.token("service", (user, refreshToken) ->
   *     Grant.of(user.step("log in").form("assertion", newAssertion()).post("/token")));
   * }</pre>
   *
   * @param name identifies the token among those of the client; the first 1,000 are kept
   */
  public AccessToken token(String name, Login login) {
    return logins.shared(name, login);
  }

  /**
   * Like {@link #token(String, Login)}, but the token belongs to the iteration's user, who keeps it
   * across iterations. Call this in each iteration that needs the token. The login may then use
   * that iteration, for example for a feeder's row.
   */
  public AccessToken token(Iteration iteration, String name, Login login) {
    return logins.ofUser(iteration, name, login);
  }

  /** Closes all connections. Waiting or reading threads get an exception. */
  @Override
  public void close() {
    client.close();
  }

  Client client() {
    return client;
  }
}
