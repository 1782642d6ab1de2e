package io.orcastrike.core.internal.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Makes links to traces from a URL template. */
public final class TraceLinks {
  private static final String PLACEHOLDER = "{traceId}";

  /** Not parsed as a URI: browsers accept more, such as the JSON in Grafana's queries. */
  private static final Pattern TEMPLATE = Pattern.compile("https?://[\\w.:\\[\\]-]+[/?#].{1,2000}");

  private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

  private TraceLinks() {}

  /** Rejects a template that would give no links. The message omits it: it may hold a password. */
  public static void check(String template) {
    if (!isValid(template)) {
      throw new IllegalArgumentException(
          "trace URL must be an http or https URL with {traceId} after the host and no user name,"
              + " such as http://localhost:16686/trace/{traceId}");
    }
  }

  /** Returns the link to a trace, if template and id are valid. Both may be hostile. */
  public static Optional<String> link(String template, String id) {
    return isValid(template) && ID.matcher(id).matches()
        ? Optional.of(template.replace(PLACEHOLDER, id))
        : Optional.empty();
  }

  private static boolean isValid(String template) {
    return TEMPLATE.matcher(template).matches() && template.contains(PLACEHOLDER);
  }
}
