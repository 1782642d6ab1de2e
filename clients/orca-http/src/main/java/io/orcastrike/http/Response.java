package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.encoding.PageSummary;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.HtmlDocument;
import io.orcastrike.http.internal.wire.ResponseHead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response; the final one if the call was redirected.
 *
 * <p>With {@link HttpBuilder#continueOnFailure}, it may stand for a call that got no whole
 * response. Its status is then 0, and reading its headers or its body throws {@link
 * IllegalStateException}.
 *
 * <p>Safe for use by many threads, as long as nobody changes the bytes of its body.
 */
public final class Response extends JsonText implements ResponseDetails {
  private static final Pattern CHARSET =
      Pattern.compile("charset\\s*=\\s*\"?([^\\s\";]+)", Pattern.CASE_INSENSITIVE);

  static final String OMITTED = "(not shown for a login)";
  private static final int MAX_SHOWN = 16 * 1024;

  private final String call;
  private final RedirectStep hop;
  private final int status;
  private final @Nullable ResponseHead head;
  private final @Nullable KeptBody body;
  private final UnaryOperator<String> mask;
  private final boolean isSecret;
  private final @Nullable Exception failure;

  /**
   * Creates a response.
   *
   * @param call method and path as the author wrote them
   * @param head null: no response arrived
   * @param body null: it was not kept
   * @param mask takes tokens out of a text
   * @param isSecret whether any part of it may be a token, as in the successful response to a login
   * @param failure null: the call has not failed, or throws
   */
  Response(
      String call,
      RedirectStep hop,
      int status,
      @Nullable ResponseHead head,
      @Nullable KeptBody body,
      JsonCodec codec,
      UnaryOperator<String> mask,
      boolean isSecret,
      @Nullable Exception failure) {
    super(codec);
    this.mask = mask;
    this.isSecret = isSecret;
    this.call = call;
    this.hop = hop;
    this.status = status;
    this.head = head;
    this.body = body;
    this.failure = failure;
  }

  /** Returns this response as the result of a call that has failed. */
  Response with(Exception thrown) {
    return new Response(call, hop, status, head, body, codec, mask, isSecret, thrown);
  }

  /**
   * Tells whether the call failed, and returned because of {@link HttpBuilder#continueOnFailure}.
   */
  public boolean failed() {
    return failure != null;
  }

  /** Returns what a call that has {@link #failed} would otherwise have thrown. */
  public Optional<Exception> failure() {
    return Optional.ofNullable(failure);
  }

  private ResponseHead head() {
    if (head == null) {
      // Without a cause, which would hide this as an error that has been counted already.
      throw new IllegalStateException(this + "; check failed() before reading the response");
    }
    return head;
  }

  /** Returns the status, such as 200; 0 if the call has {@link #failed} without a response. */
  @Override
  public int status() {
    return status;
  }

  /** Returns the value of the first header field with this name, ignoring case. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(head().first(name));
  }

  /** Returns the values of all header fields with this name, ignoring case, in their order. */
  public List<String> headers(String name) {
    return head().all(name);
  }

  /** Returns where it came from, after redirects. */
  public URI uri() {
    return hop.address().uri();
  }

  /**
   * Returns the {@code Location} header as an absolute URL, ready for {@link HttpUser#get}. Unlike
   * the header's own text, it also works if it is relative, or lies outside the client's path.
   *
   * @throws NoSuchElementException if there is no such header
   * @throws IllegalArgumentException if it is not an HTTP address
   */
  public String location() {
    String location =
        header("Location").orElseThrow(() -> new NoSuchElementException("no Location in " + this));
    return hop.address().resolve(location).url();
  }

  /** Returns where the call was redirected to, or would be next; empty if it was not redirected. */
  Optional<RequestAddress> redirect() {
    try {
      RedirectStep next = hop.next(status, head().first("Location"));
      return Optional.of(next == null ? hop : next)
          .filter(RedirectStep::isRedirected)
          .map(RedirectStep::address);
    } catch (IOException e) {
      return Optional.empty(); // an invalid Location leads nowhere
    }
  }

  /**
   * Returns the body, decoded; not copied.
   *
   * @throws IllegalStateException if the call streamed or discarded the body, or got no response
   */
  public byte[] body() {
    head(); // a response that never arrived has its own message
    if (body == null) {
      throw new IllegalStateException(
          "response body was streamed or discarded: remove streaming(...) or discardBody() (%s)"
              .formatted(call));
    }
    try {
      return body.bytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean isHtml() {
    return header("Content-Type").orElse("").toLowerCase(Locale.ROOT).contains("html");
  }

  /** Tells, without decoding the body, whether that will probably fail. */
  boolean hasSuspectBody() {
    return body != null && body.isSuspect();
  }

  /** Decodes the body if it was kept. */
  void decode() throws IOException {
    if (body != null) {
      body.bytes();
    }
  }

  /** Returns the body as text, in the charset of {@code Content-Type}, or else in UTF-8. */
  @Override
  public String text() {
    return new String(body(), charset());
  }

  /** Returns the body as an HTML page, to find a form, a text or a link in it. */
  public Page page() {
    return new Page(
        HtmlDocument.parse(
            body(), header("Content-Type").orElse(""), headers("Referrer-Policy"), hop.address()));
  }

  /**
   * Returns the first match of a regular expression in the body, or its first group if it has one.
   *
   * @throws NoSuchElementException if it finds nothing
   */
  public String match(String expression) {
    Matcher found = Pattern.compile(expression).matcher(text());
    if (!found.find()) {
      throw new NoSuchElementException(
          String.format(
              Locale.ROOT,
              "no match for %s in the response from %s (%,d characters)",
              HeaderField.quoted(expression),
              call,
              text().length()));
    }
    return value(found);
  }

  /**
   * Returns all matches of a regular expression in the body, each as by {@link #match}, in their
   * order. The list is unmodifiable, and may be empty.
   */
  public List<String> matchAll(String expression) {
    return Pattern.compile(expression).matcher(text()).results().map(Response::value).toList();
  }

  /** A group that took no part in the match is empty. */
  private static String value(MatchResult match) {
    return Objects.requireNonNullElse(match.group(Math.min(1, match.groupCount())), "");
  }

  /**
   * Returns a query or fragment parameter, such as a login's authorization code. Reads the redirect
   * URL if there is one, otherwise the response's own URL.
   *
   * @throws NoSuchElementException if the address has none of that name
   */
  public String parameter(String name) {
    String address = header("Location").orElseGet(() -> uri() + hop.fragment());
    for (String field : address.replaceFirst("^[^?#]*.?", "").split("[&#]", -1)) {
      String[] parts = field.split("=", 2);
      if (URLDecoder.decode(parts[0], UTF_8).equals(name)) {
        return parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8);
      }
    }
    throw new NoSuchElementException(
        "no parameter %s in URL %s"
            .formatted(HeaderField.quoted(name), RequestAddress.shown(address)));
  }

  /** Returns what converts objects to JSON and back in the client that made the call. */
  public JsonCodec jsonCodec() {
    return codec;
  }

  @Override
  byte[] utf8() {
    return charset().equals(UTF_8) ? body() : text().getBytes(UTF_8);
  }

  /**
   * Returns the status line and the start of the body, for error messages. Of an HTML page it
   * returns the title and the text.
   */
  @Override
  public String responseText() {
    if (head == null) {
      return toString();
    }
    String text =
        quoteOr(
            PageSummary.of(text(Transcript.MAX_CHARACTERS), head().first("Content-Type")), OMITTED);
    // Longer than what a result keeps, so that a secret at the cut-off can still be masked.
    return head().statusLine() + "\n" + text.substring(0, Math.min(text.length(), MAX_SHOWN));
  }

  /** Returns a text about this response without the tokens that it may quote. */
  String masked(String text) {
    return mask.apply(text);
  }

  @Override
  String quoteOr(String quote, String substitute) {
    return isSecret ? substitute : masked(quote);
  }

  /** Returns the status and the final address. */
  String summary() {
    return masked(status + " " + hop.address().url());
  }

  /** Returns the request that this response answers. */
  RedirectStep hop() {
    return hop;
  }

  /** Returns head and body as text. */
  String transcript() {
    return "%s\n%s\n%s\n"
        .formatted(
            head().statusLine(),
            Transcript.head(head().toString()),
            text(Transcript.MAX_CHARACTERS));
  }

  private String text(int maxBytes) {
    try {
      return body == null
          ? "(body not retained)"
          : Transcript.text(body.bytes(), maxBytes, charset());
    } catch (IOException e) {
      return "(%s)".formatted(e.getMessage());
    }
  }

  private Charset charset() {
    String type = head().first("Content-Type");
    Matcher named = CHARSET.matcher(type == null ? "" : type.toLowerCase(Locale.ROOT));
    if (!named.find()) {
      return UTF_8;
    }
    try {
      return Charset.forName(named.group(1));
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      return UTF_8;
    }
  }

  /** Describes the call, its status, and where it was redirected to. */
  @Override
  public String toString() {
    if (head == null) {
      return "no response from " + call;
    }
    String text = "http %s from %s".formatted(status, call);
    String server = hop.isCrossOrigin() ? hop.origin().authority() : "";
    return hop.isRedirected()
        ? text + ", redirected to " + server + hop.address().plainPath()
        : text;
  }
}
