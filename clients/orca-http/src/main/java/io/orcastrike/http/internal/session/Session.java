package io.orcastrike.http.internal.session;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.exchange.TokenMask;
import io.orcastrike.http.internal.token.ClientTokens;
import io.orcastrike.http.internal.token.Token;
import io.orcastrike.http.internal.wire.Connections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A user of a client, either within one iteration or outside the load.
 *
 * <p>Safe for use by many threads.
 */
public final class Session {
  private final Client client;

  /** Null outside the load. */
  private final @Nullable Iteration iteration;

  /** Null until it is needed; never null outside the load. */
  private @Nullable UserState state;

  Session(Client client, @Nullable Iteration iteration, @Nullable UserState state) {
    this.client = client;
    this.iteration = iteration;
    this.state = state;
  }

  public Client client() {
    return client;
  }

  public HttpSettings settings() {
    return client.settings();
  }

  /** Tells whether the session belongs to an iteration, which records its calls. */
  public boolean isMeasured() {
    return iteration != null;
  }

  /**
   * Returns the iteration.
   *
   * @throws UsageException if the session is outside the load
   */
  public Iteration iteration() {
    if (iteration == null) {
      throw new UsageException(
          "a stream cannot be opened outside an iteration; use http.user(iteration) in a scenario");
    }
    return iteration;
  }

  /** Returns what the iteration offers to clients; null outside the load. */
  public @Nullable ClientIteration recorder() {
    return iteration == null ? null : ClientIteration.of(iteration);
  }

  /** Returns the session of the same user with a client that may be another. */
  Session with(Client other) {
    if (other.equals(client)) {
      return this;
    }
    return iteration == null ? other.unmeasured() : other.user(iteration);
  }

  /** Returns the marks to look for in responses. */
  public Optional<Marks> marks() {
    return isMeasured() ? settings().marks() : Optional.empty();
  }

  /** Returns what the user keeps, and creates it on first use. */
  public UserState state() {
    if (state == null) {
      state = client.stateOf(iteration());
    }
    return state;
  }

  /** Spares a client whose users keep nothing the search for their state. */
  public boolean mayHaveState() {
    return state != null || client.keepsUsers();
  }

  /** Returns the client's headers, with the user's changes. */
  public DefaultHeaders headers() {
    return mayHaveState() ? state().headers() : settings().headers();
  }

  /** Returns the user's own connections, or else the shared ones. */
  public Connections connections() {
    Connections own = mayHaveState() ? state().own() : null;
    return own == null ? client.connections() : own;
  }

  /** Returns the value of the {@code Cookie} header for an address; null if there is none. */
  public @Nullable String cookies(RequestAddress address, Consumer<String> notes) {
    return mayHaveState() ? state().cookies().header(address, notes) : null;
  }

  /** Returns the user's last tokens, the newest first. */
  public List<RecentToken> recentTokens() {
    return mayHaveState() ? state().tokens() : List.of();
  }

  /** Tells whether a token was asked for in this iteration, or else in this unmeasured session. */
  public boolean hasAskedFor(RecentToken token) {
    return Objects.equals(iteration, token.iteration());
  }

  /** Returns the mask for a call that the current thread is about to send. */
  public TokenMask mask() {
    List<RecentToken> recent = recentTokens();
    TokenMask mask = ClientTokens.mask(client.mask());
    return recent.isEmpty() ? mask : mask.and(recent.stream().map(RecentToken::text).toList());
  }

  void remember(TokenSource source, Token token) {
    if (state().remember(new RecentToken(source, token, iteration)) && iteration != null) {
      ClientIteration.of(iteration).maskToken(token.text());
    }
  }
}
