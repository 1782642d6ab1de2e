package io.orcastrike.http.internal.session;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of an HTTP client.
 *
 * <p>Immutable.
 *
 * @param path the path of the base URL; at least a slash
 * @param limit the maximum connections per origin, for the drone or for each user
 * @param userKeys the certificates of the users, if each has its own
 * @param http2 whether the target must speak HTTP/2
 * @param redirects the maximum number to follow
 * @param allowed the only origins that may be called; empty: any
 * @param hook what runs before each request to the target
 * @param marks the marks of the run, if responses are checked for leaks
 * @param excludedResources the paths of the resources that pages do not load
 * @param maxBody the most bytes of a body that are kept
 * @param recordsPhases whether the phases of steps are recorded
 * @param traced whether the calls of traced iterations send a trace header
 */
@RecordBuilder
public record HttpSettings(
    Origin origin,
    String path,
    Owner owner,
    int limit,
    DefaultHeaders headers,
    WireSettings wire,
    Optional<UserKeys> userKeys,
    boolean http2,
    int redirects,
    List<Origin> allowed,
    Optional<Hook> hook,
    Optional<Marks> marks,
    List<Pattern> excludedResources,
    long maxBody,
    boolean recordsPhases,
    boolean traced) {

  private static final int MAX_REDIRECTS = 100;

  /** Who owns connections. */
  public enum Owner {
    DRONE,
    USER
  }

  /** Changes the headers of a request that is about to be sent. */
  @FunctionalInterface
  public interface Hook {
    /** Returns the header names to send, each followed by its value. */
    List<String> fields(WireRequest request, RequestAddress address)
        throws IOException, InterruptedException;
  }

  /** Validates a redirect limit and returns it. */
  public static int redirects(int max) {
    if (max < 0 || max > MAX_REDIRECTS) {
      throw new IllegalArgumentException("redirects must be 0 to 100, was " + max);
    }
    return max;
  }

  /** Tells whether the client may call an origin. */
  public boolean allows(Origin other) {
    return allowed.isEmpty()
        || other.equals(origin)
        || allowed.stream().anyMatch(each -> other.equals(each) || other.isUpgradeOf(each));
  }
}
