package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;

/**
 * The successful requests of one name that were redirected, excluding warm-up.
 *
 * <p>Immutable.
 *
 * @param scenario the scenario that made the requests
 * @param request their name
 * @param succeeded how many succeeded, with or without a redirect
 * @param redirected how many of those were redirected
 * @param destinations where they ended, the most frequent first
 */
@Experimental
public record RedirectResult(
    String scenario,
    String request,
    long succeeded,
    long redirected,
    List<Destination> destinations) {
  /** Copies the destinations. */
  public RedirectResult {
    destinations = List.copyOf(destinations);
  }

  /**
   * A path at which requests ended. Paths beyond a limit are counted together, as {@link
   * Stats#OTHER}.
   *
   * @param path without the query, and with a placeholder for each id
   * @param count how many ended there
   * @param unexpected how many of those were not expected to be redirected
   */
  @Experimental
  public record Destination(String path, long count, long unexpected) {}
}
