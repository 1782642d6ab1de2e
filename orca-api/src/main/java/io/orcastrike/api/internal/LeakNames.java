package io.orcastrike.api.internal;

import java.util.Set;

/** The names under which a client records its search for other users' marks. */
public final class LeakNames {
  /** The check that fails if a response holds the mark of another owner. */
  public static final String CHECK = "no leaks";

  /** The share of the searched responses that hold the user's own mark. */
  public static final String OWN_MARKS = "own marks seen";

  /** The setup that a client reports when it is opened, even if it never searches a response. */
  public static final String SETUP = "leak check";

  /** The type of the error that says whose mark reached whom. */
  public static final String ERROR_TYPE = "io.orcastrike.http.internal.call.LeakException";

  /** The names that count in the warm-up too, and are never merged with others. */
  public static final Set<String> METRICS = Set.of(CHECK, OWN_MARKS);

  private LeakNames() {}
}
