package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.html.BodyCharset;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response; the final one if the call was redirected.
 *
 * <p>With {@link HttpBuilder#continueOnFailure}, it may represent a call that received no complete
 * response. Its status is then 0, and reading its headers or its body throws {@link
 * IllegalStateException}.
 *
 * <p>Safe for use by many threads, as long as nobody changes the bytes of its body.
 */
public final class Response extends JsonText implements ResponseDetails {
  private final Reply reply;
  private final @Nullable Exception failure;
  private boolean isForCheck;

  /** Creates a response for a check. */
  Response(Reply reply, JsonCodec codec) {
    this(reply, codec, null, null);
    isForCheck = true;
  }

  /**
   * Creates a response for the test.
   *
   * @param failure null if the call has not failed, or throws
   */
  Response(
      Reply reply,
      JsonCodec codec,
      @Nullable ClientIteration iteration,
      @Nullable Exception failure) {
    super(codec, UnaryOperator.identity(), reply.readings(), iteration);
    this.reply = reply;
    this.failure = failure;
  }

  /**
   * Tells whether the call failed, and returned because of {@link HttpBuilder#continueOnFailure}.
   */
  public boolean failed() {
    return failure != null;
  }

  /** Returns the exception that a {@linkplain #failed failed} call would otherwise have thrown. */
  public Optional<Exception> failure() {
    return Optional.ofNullable(failure);
  }

  private Reply received() {
    if (reply.head() == null) {
      // No cause is set: with one, this would pass for an error that is already counted.
      throw new IllegalStateException(this + "; check failed() before reading the response");
    }
    return reply;
  }

  /** Returns the status, such as 200; 0 if the call has {@link #failed} without a response. */
  @Override
  public int status() {
    return reply.status();
  }

  /** Returns the value of the first header field with this name, ignoring case. */
  public Optional<String> header(String name) {
    return give(received().header(name));
  }

  /** Returns the values of all header fields with this name, ignoring case, in their order. */
  public List<String> headers(String name) {
    return received().headers(name);
  }

  /** Returns the URI of this response, after redirects. */
  public URI uri() {
    return reply.hop().address().uri();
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
        received()
            .header("Location")
            .orElseThrow(() -> new NoSuchElementException("no Location in " + this));
    return reply.hop().address().resolve(location).url();
  }

  /** Returns the target of the last redirect, followed or not; empty if there was no redirect. */
  Optional<RequestAddress> redirect() {
    return received().redirect();
  }

  /**
   * Returns the decoded body. The array is not copied.
   *
   * @throws UncheckedIOException if it cannot be decompressed, or is then longer than the client's
   *     {@code maxBody}; so does every other method that reads the body
   * @throws IllegalStateException if the call streamed or discarded the body, or got no response
   */
  public byte[] body() {
    return received().bytes();
  }

  /**
   * Returns the body as text, in the charset of its byte order mark, or else of {@code
   * Content-Type}. Without either, HTML and XML are read in the charset that they declare. HTML
   * that declares none and is mostly invalid as UTF-8 is read in windows-1252, and anything else in
   * UTF-8.
   */
  @Override
  public String text() {
    return readings.of(String.class, () -> BodyCharset.decode(body(), charset()));
  }

  private Charset charset() {
    return readings.of(Charset.class, () -> received().charset());
  }

  /**
   * Returns the body as a page, to find a form, a text or a link in it. It is read as XML if its
   * {@code Content-Type} is {@code text/xml} or {@code application/xml}, or ends in {@code +xml}.
   * XHTML and everything else is read as HTML. The charset is that of {@link #text}.
   *
   * <p>The {@code DOCTYPE} of XML is skipped, and nothing that it names is loaded.
   *
   * @throws NoSuchElementException if XML is invalid, or nested more than 500 elements deep
   */
  public Page page() {
    return new Page(received().document());
  }

  /**
   * Returns the first match of a regular expression in the body, or its first group if it has one.
   *
   * @throws NoSuchElementException if there is no match
   */
  public String match(String expression) {
    Matcher found = pattern(expression).matcher(text());
    if (!found.find()) {
      throw new NoSuchElementException(
          String.format(
              Locale.ROOT,
              "no match for %s in the response from %s (%,d characters)",
              HeaderField.quoted(expression),
              reply.request().call(),
              text().length()));
    }
    return value(found);
  }

  /**
   * Returns all matches of a regular expression in the body, each as by {@link #match}, in their
   * order. The list is unmodifiable, and may be empty.
   */
  public List<String> matchAll(String expression) {
    return pattern(expression).matcher(text()).results().map(Response::value).toList();
  }

  /**
   * Tells whether the {@link #text} contains a part. In UTF-8, the bytes of a character occur only
   * where that character does, so the body need not be decoded.
   */
  boolean contains(String part) {
    // From the surrogates on, there are also the byte order mark and the mark for invalid bytes.
    boolean isPlain = part.chars().allMatch(each -> each < Character.MIN_SURROGATE);
    if (isPlain && charset().equals(UTF_8)) {
      return new String(body(), ISO_8859_1).contains(new String(part.getBytes(UTF_8), ISO_8859_1));
    }
    return text().contains(part);
  }

  static Pattern pattern(String expression) {
    try {
      return Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      throw new InvalidArgumentException(
          "invalid regular expression %s: %s"
              .formatted(HeaderField.quoted(expression), e.getDescription()));
    }
  }

  /** A group that took no part in the match is empty. */
  private static String value(MatchResult match) {
    return Objects.requireNonNullElse(match.group(Math.min(1, match.groupCount())), "");
  }

  /**
   * Returns a query or fragment parameter, such as a login's authorization code. Reads the redirect
   * URL if there is one, otherwise the response's own URL.
   *
   * @throws NoSuchElementException if the URL has no such parameter
   */
  public String parameter(String name) {
    String address = received().header("Location").orElseGet(() -> uri() + reply.hop().fragment());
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

  /** Returns the JSON codec of the client that made the call. */
  public JsonCodec jsonCodec() {
    return codec;
  }

  @Override
  boolean readsWholeText() {
    return isForCheck;
  }

  @Override
  byte[] utf8() {
    return received().charset().equals(UTF_8) ? body() : text().getBytes(UTF_8);
  }

  /**
   * Returns the status line and the start of the body, for error messages. For an HTML page, it
   * returns the title and the text.
   */
  @Override
  public String responseText() {
    return reply.responseText();
  }

  @Override
  String quoteOr(String quote, String substitute) {
    return reply.quoteOr(quote, substitute);
  }

  @Override
  InvalidJsonException invalid(String reason) {
    String message = "%s (%s); body: %s".formatted(reason, this, start(Reply.OMITTED));
    return new InvalidJsonException(message, status(), this::responseText);
  }

  /** Describes the call, its status, and where it was redirected to. */
  @Override
  public String toString() {
    return reply.toString();
  }

  Optional<String> redirectPath() {
    return reply.redirectPath();
  }
}
