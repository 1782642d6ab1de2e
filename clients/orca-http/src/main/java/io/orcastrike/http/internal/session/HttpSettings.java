package io.orcastrike.http;

import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param continues whether a call that fails returns a response instead of throwing
 * @param hooks what runs before each request to the target
 * @param checks the checks of every call
 * @param requirements the requirements of every call
 * @param marks the marks of the run, if responses are checked for leaks
 * @param resources whether every HTML page loads its resources
 * @param excludedResources the paths of the resources that pages do not load
 * @param maxBody the most bytes of a body that are kept
 * @param json converts objects to JSON and back
 * @param parts whether the phases of steps are recorded
 * @param traced whether the calls of traced iterations send a trace header
 */
@RecordBuilder
record HttpSettings(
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
    boolean continues,
    List<RequestHook> hooks,
    List<HttpCheck> checks,
    List<HttpCheck> requirements,
    Optional<Marks> marks,
    boolean resources,
    List<Pattern> excludedResources,
    long maxBody,
    JsonCodec json,
    boolean parts,
    boolean traced) {

  private static final int MAX_REDIRECTS = 100;

  /** Who owns connections. */
  enum Owner {
    DRONE,
    USER
  }

  /** Validates a redirect limit and returns it. */
  static int redirects(int max) {
    if (max < 0 || max > MAX_REDIRECTS) {
      throw new IllegalArgumentException("redirects must be 0 to 100, was " + max);
    }
    return max;
  }

  /** Returns the prefix of each path: empty, or {@code /...} without a trailing slash. */
  String basePath() {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** Tells whether the client may call an origin. */
  boolean allows(Origin other) {
    return allowed.isEmpty()
        || other.equals(origin)
        || allowed.stream().anyMatch(each -> other.equals(each) || other.isUpgradeOf(each));
  }
}
