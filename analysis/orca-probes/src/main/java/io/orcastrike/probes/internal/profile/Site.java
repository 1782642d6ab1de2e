package io.orcastrike.probes.internal.profile;

import java.util.function.UnaryOperator;

/**
 * Where a thread is: the application's innermost method, or else a library or its filter.
 *
 * @param method identifies it, whatever the line
 * @param line 0 if it is unknown
 * @param label such as {@code Cart.add (line 12)}
 * @param caller the application's next method in another class, as a label; or empty
 * @param handler the full name of the application's outermost method; or empty
 * @param entry the same as a label, with its line
 */
public record Site(
    String method, int line, String label, String caller, String handler, String entry) {
  /** Creates a site without a line or callers. */
  public Site(String method, String label) {
    this(method, 0, label, "", "", "");
  }

  /** Returns a copy without secrets. */
  public Site masked(UnaryOperator<String> mask) {
    return new Site(
        mask.apply(method),
        line,
        mask.apply(label),
        mask.apply(caller),
        mask.apply(handler),
        mask.apply(entry));
  }
}
