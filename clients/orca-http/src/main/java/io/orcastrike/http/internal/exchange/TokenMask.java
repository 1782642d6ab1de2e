package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.PageContext;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.WireRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/**
 * Takes secrets out of the texts about a call, and every token, password and session cookie that
 * the call has sent, wherever a server repeats it. What merely looks like a token is left to the
 * engine, which {@linkplain Tokens#mask masks} all output.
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
  private static final int MAX_SEARCHED = 16_000;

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
    List<String> tokens = new ArrayList<>(known);
    List<String> fields = new ArrayList<>();
    for (WireRequest request : sent) {
      String head = new String(request.head(), ISO_8859_1);
      List<String> credentials = Transcript.credentials(head).toList();
      tokens.addAll(credentials);
      credentials.forEach(each -> fields.addAll(Tokens.inAuthorization(each)));
      COOKIES
          .matcher(head)
          .results()
          .forEach(header -> tokens.addAll(sessions(Stream.of(header.group(1).split(";", -1)))));
      Tokens.find(head + start(request.body())).forEach(each -> fields.addAll(readings(each)));
    }
    return Tokens.maskNamed(text, secrets, tokens, fields);
  }

  /**
   * Returns a copy that also masks the sessions in the {@code Set-Cookie} headers of a response.
   */
  TokenMask andCookies(List<String> setCookies) {
    return and(sessions(setCookies.stream().map(header -> header.split(";", 2)[0])));
  }

  private static List<String> sessions(Stream<String> cookies) {
    return cookies
        .map(
            pair ->
                PercentEncoding.decodeIfValid(
                    pair.substring(pair.indexOf('=') + 1).replace("\"", "").strip()))
        .filter(SESSION.asMatchPredicate())
        .toList();
  }

  /**
   * Returns the {@linkplain RequestAddress#plainPath plain path} of a redirect. It is masked before
   * it is cut, since a secret may contain # ? or ;.
   */
  String path(RedirectStep to) {
    String masked = apply(to.address().target() + to.fragment());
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
            .filter(each -> !findsKnown(each) && !isToken(each.split("=", 2)))
            .toList();
    return others.isEmpty() ? path : path + "?" + String.join("&", others);
  }

  private static boolean isToken(String[] parameter) {
    return Tokens.isSecret(parameter[0], parameter.length > 1 ? parameter[1] : "");
  }

  /**
   * Returns the start of a body, or of each part of a form, unless it is read from a file or a
   * stream.
   */
  private static String start(@Nullable RequestBody body) {
    return switch (body) {
      case CallBody.Bytes(byte[] bytes, _) ->
          new String(bytes, 0, Math.min(bytes.length, MAX_SEARCHED), UTF_8);
      case CallBody.Multipart(List<CallBody> pieces) ->
          pieces.stream().map(TokenMask::start).collect(joining());
      case null, default -> "";
    };
  }

  /**
   * Returns a value as it was sent, and as a server may read it: from a URL, a form, JSON or XML.
   */
  private static List<String> readings(String value) {
    String unescaped = Parser.unescapeEntities(value.replaceAll("\\\\([\"/\\\\])", "$1"), true);
    return List.of(
        value,
        PercentEncoding.decodeIfValid(value),
        PercentEncoding.decodeIfValid(value.replace('+', ' ')),
        unescaped);
  }
}
