package io.orcastrike.http;

import io.orcastrike.api.client.ResponseDetails;

/**
 * Thrown when a body or a message is read as JSON but is not valid JSON, or lacks the value or the
 * shape that was asked for. The message names the place and shows the start of the text.
 */
public final class InvalidJsonException extends RuntimeException implements ResponseDetails {
  private static final long serialVersionUID = 1;
  private static final int MAX_SHOWN = 300;

  private final transient JsonText source;

  InvalidJsonException(String reason, JsonText source) {
    super(
        source instanceof Response response
            ? "%s (%s); body: %s"
                .formatted(
                    response.masked(reason),
                    response,
                    start(response.quoteOr(source.text(), Response.OMITTED)))
            : "%s; message: %s".formatted(reason, start(source.text())));
    this.source = source;
  }

  /** Cuts between values or words, since a secret that is cut in half would not be masked. */
  private static String start(String body) {
    String shown = body;
    if (body.length() > MAX_SHOWN) {
      String cut = body.substring(0, MAX_SHOWN);
      String whole = cut.replaceFirst("[^\"<>\n]*\\z", "");
      shown = (whole.isEmpty() ? cut.replaceFirst("\\S*\\z", "") : whole) + "…";
    }
    return shown.isBlank() ? "(empty)" : shown.strip().replaceAll("\\R\\s*", " ");
  }

  /** Returns the status of the response, or 0 for a message. */
  @Override
  public int status() {
    return source instanceof Response response ? response.status() : 0;
  }

  @Override
  public String responseText() {
    return source instanceof Response response ? response.responseText() : source.text();
  }
}
