package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.encoding.BodyReadings;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.encoding.PageSummary;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.BodyCharset;
import io.orcastrike.http.internal.html.HtmlDocument;
import io.orcastrike.http.internal.wire.ResponseHead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What was received for a request, and how messages quote it.
 *
 * <p>Safe for use by many threads.
 *
 * @param head null if no response arrived; the status is then 0
 * @param body null if it was not kept
 */
public record Reply(
    Request request, int status, @Nullable ResponseHead head, @Nullable KeptBody body)
    implements ResponseDetails {
  /** What messages show in place of a body that may be a token. */
  public static final String OMITTED = "(not shown for a login)";

  /** Longer than what a result keeps, so that a secret at the cut-off can still be masked. */
  private static final int MAX_SHOWN = 16 * 1024;

  public RedirectStep hop() {
    return request.hop();
  }

  /** Returns where the call was redirected to, or would be next; empty if it was not redirected. */
  public Optional<RequestAddress> redirect() {
    return destination().map(RedirectStep::address);
  }

  /** Returns the path of {@link #redirect} as it may be shown. */
  public Optional<String> redirectPath() {
    return destination().map(this::shownPath);
  }

  /** Returns the path of one of the call's redirects as it may be shown. */
  public String shownPath(RedirectStep to) {
    return mask().path(to);
  }

  private TokenMask mask() {
    return request.mask().andCookies(headers("Set-Cookie"));
  }

  private Optional<RedirectStep> destination() {
    try {
      RedirectStep next =
          RedirectStep.isRedirect(status)
              ? hop().next(status, header("Location").orElse(null))
              : null;
      RedirectStep last = next == null ? hop() : next;
      return last.isRedirected() ? Optional.of(last) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty(); // an invalid Location leads nowhere
    }
  }

  /** Returns the first value of a header. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(head == null ? null : head.first(name));
  }

  /** Returns all values of a header. */
  public List<String> headers(String name) {
    return head == null ? List.of() : head.all(name);
  }

  public boolean isHtml() {
    return header("Content-Type").orElse("").toLowerCase(Locale.ROOT).contains("html");
  }

  /** Decodes the body if it was kept. */
  public void decode() throws IOException {
    if (body != null) {
      body.bytes();
    }
  }

  /**
   * Returns the body, decoded.
   *
   * @throws IllegalStateException if it was not kept
   */
  public byte[] bytes() {
    if (body == null) {
      throw new IllegalStateException(
          "response body was streamed or discarded: remove streaming(...) or discardBody() (%s)"
              .formatted(request.call()));
    }
    try {
      return body.bytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what has been made of the body. */
  public BodyReadings readings() {
    return body == null ? new BodyReadings() : body.readings();
  }

  /** Returns the body, parsed. */
  public HtmlDocument document() {
    return readings().of(HtmlDocument.class, this::parse);
  }

  private HtmlDocument parse() {
    String type = header("Content-Type").orElse("");
    return HtmlDocument.parse(bytes(), type, headers("Referrer-Policy"), hop().address());
  }

  /** Returns the charset in which the body is read. */
  public Charset charset() {
    return BodyCharset.of(bytes(), header("Content-Type").orElse(""));
  }

  /**
   * Returns words that quote this response, with their tokens masked. A successful login gets the
   * substitute instead, since any part of its response may be a token.
   */
  public String quoteOr(String quote, String substitute) {
    return request.mask().isLogin() && status < 400 ? substitute : mask().apply(quote);
  }

  @Override
  public String responseText() {
    if (head == null) {
      return toString();
    }
    String text = PageSummary.of(text(), head.first("Content-Type"));
    return request.mask().apply(head.statusLine())
        + "\n"
        + quoteOr(text.substring(0, Math.min(text.length(), MAX_SHOWN)), OMITTED);
  }

  /** Returns the status and the final address; of a login only the path. */
  public String summary() {
    return request.mask().isLogin()
        ? toString()
        : request.mask().apply(status + " " + hop().address().url());
  }

  /** Returns head and body as text, with the headers that hold credentials masked. */
  String transcript() {
    return head == null
        ? toString()
        : "%s\n%s\n%s\n"
            .formatted(
                head.statusLine(), Transcript.head(head.toString(), mask()), mask().apply(text()));
  }

  private String text() {
    try {
      return body == null ? "(body not retained)" : Transcript.text(body.bytes(), charset());
    } catch (IOException e) {
      return "(%s)".formatted(e.getMessage());
    }
  }

  /** Describes the call, its status, and where it was redirected to. */
  @Override
  public String toString() {
    String call = request.call();
    String text =
        head == null ? "no response from " + call : "http %s from %s".formatted(status, call);
    String server = hop().isCrossOrigin() ? hop().origin().authority() : "";
    return hop().isRedirected() ? text + ", redirected to " + server + shownPath(hop()) : text;
  }
}
