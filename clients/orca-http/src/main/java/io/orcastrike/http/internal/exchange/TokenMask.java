package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.PercentEncoding;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.PageContext;
import io.orcastrike.http.internal.wire.WireRequest;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes secrets out of the texts about a call, and every token that the call has sent, wherever a
 * server repeats it. What merely looks like a token is left to the engine, which {@linkplain
 * Tokens#mask masks} all output.
 *
 * <p>Immutable.
 *
 * @param secrets masks the test's secrets
 * @param known the tokens that Orca has obtained for the user, which may be sent under any name
 * @param sent the call's requests so far; they are searched for tokens only when a text is masked
 * @param isLogin whether a login makes the call
 */
public record TokenMask(
    UnaryOperator<String> secrets, List<String> known, List<WireRequest> sent, boolean isLogin) {

  /** How much of a request's body is searched for tokens. */
  private static final int MAX_SEARCHED = 4_000;

  private static final Pattern COOKIES = Pattern.compile("(?im)^Cookie: ?(.*)");

  /** A cookie's value that may be a session, unlike a word or the path of a page to return to. */
  private static final Pattern SESSION = Pattern.compile("(?!/)(?:(?=.*\\d).{8,}|.{16,})");

  /** Returns the mask of a call that has no tokens yet. */
  public static TokenMask of(UnaryOperator<String> secrets) {
    return new TokenMask(secrets, List.of(), List.of(), false);
  }

  /** Returns a copy for the calls of a login. */
  public TokenMask inLogin(List<String> refreshTokens) {
    return new TokenMask(secrets, join(known, refreshTokens), sent, true);
  }

  /** Returns a copy that knows more tokens. */
  public TokenMask and(List<String> tokens) {
    return new TokenMask(secrets, join(known, tokens), sent, isLogin);
  }

  /** Returns a copy that also masks the tokens in a request. */
  public TokenMask and(WireRequest request) {
    return new TokenMask(secrets, known, join(sent, List.of(request)), isLogin);
  }

  private static <T> List<T> join(List<T> list, List<T> more) {
    return list.isEmpty() ? more : Stream.concat(list.stream(), more.stream()).toList();
  }

  /** Returns a text with the secrets and the call's tokens masked. */
  public String apply(String text) {
    Stream<String> all = Stream.concat(known.stream(), sent.stream().flatMap(TokenMask::tokensOf));
    return Tokens.maskExact(text, secrets, all.toList());
  }

  /**
   * Returns the {@linkplain RequestAddress#plainPath plain path} of a redirect, also without the
   * values of session cookies. It is masked before it is cut, since a secret may contain # ? or ;.
   *
   * @param setCookies the {@code Set-Cookie} headers of the last response
   */
  String path(RedirectStep to, List<String> setCookies) {
    Stream<String> sentCookies =
        sent.stream()
            .flatMap(request -> COOKIES.matcher(new String(request.head(), ISO_8859_1)).results())
            .flatMap(header -> Stream.of(header.group(1).split(";", -1)));
    List<String> sessions =
        Stream.concat(sentCookies, setCookies.stream().map(header -> header.split(";", 2)[0]))
            .map(pair -> decoded(pair.substring(pair.indexOf('=') + 1).replace("\"", "").strip()))
            .filter(SESSION.asMatchPredicate())
            .toList();
    String masked = and(sessions).apply(to.address().target() + to.fragment());
    return RequestAddress.plainPath(masked.split("#", 2)[0]);
  }

  /** Returns the mask after a redirect, whose request has only the start of a secret with a #. */
  TokenMask after(RedirectStep redirect) {
    if (redirect.fragment().isEmpty()) {
      return this;
    }
    String target = redirect.address().target();
    String cut = secrets.apply(target);
    String whole = secrets.apply(target + redirect.fragment());
    return whole.startsWith(cut)
        ? this
        : and(List.of(cut.substring(Arrays.mismatch(cut.toCharArray(), whole.toCharArray()))));
  }

  /** Returns a text with only the known tokens masked. */
  public String withoutKnown(String text) {
    for (String token : known) { // most texts have none, and every call's name comes here
      if (Tokens.mayHold(text, token)) {
        return Tokens.maskExact(text, UnaryOperator.identity(), known);
      }
    }
    return text;
  }

  /** Tells whether a text holds one of the known tokens. */
  public boolean findsKnown(String text) {
    return !withoutKnown(text).equals(text);
  }

  /** Tells whether a text holds a token, as it is or percent-encoded. */
  public static boolean holds(String text, String token) {
    return Tokens.mayHold(text, token)
        && (text.contains(token) || text.contains(PercentEncoding.encode(token)));
  }

  /** Returns the {@code Referer} from a page to an address, without parameters that are tokens. */
  public Optional<String> referer(PageContext page, RequestAddress to) {
    return Optional.ofNullable(page.policy().referer(page.address(), to.origin()))
        .map(this::withoutTokenParameters);
  }

  private String withoutTokenParameters(String url) {
    String path = RequestAddress.withoutQuery(url);
    if (path.equals(url)) {
      return url;
    }
    List<String> others =
        Stream.of(url.substring(path.length() + 1).split("&", -1))
            .filter(each -> !findsKnown(each) && !Tokens.isName(each.split("=", 2)[0]))
            .toList();
    return others.isEmpty() ? path : path + "?" + String.join("&", others);
  }

  private static Stream<String> tokensOf(WireRequest request) {
    String text = new String(request.head(), ISO_8859_1);
    Stream<String> inHeaders = Transcript.credentials(text);
    if (request.body() instanceof CallBody.Bytes(byte[] body)) {
      text += new String(body, 0, Math.min(body.length, MAX_SEARCHED), UTF_8);
    }
    return Stream.concat(inHeaders, Tokens.find(text).map(TokenMask::decoded));
  }

  private static String decoded(String token) {
    try {
      return URLDecoder.decode(token.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      return token; // it is not percent-encoded
    }
  }
}
