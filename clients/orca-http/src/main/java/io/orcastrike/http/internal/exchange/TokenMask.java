package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.PercentEncoding;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.PageContext;
import io.orcastrike.http.internal.wire.WireRequest;
import java.net.URLDecoder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes tokens out of the texts about a call: whatever {@link Tokens} recognises, and every token
 * that the call has sent, wherever a server repeats it.
 *
 * <p>Immutable.
 *
 * @param known the tokens that Orca has obtained for the user, which may be sent under any name
 * @param sent the call's requests so far; they are searched for tokens only when a text is masked
 * @param isLogin whether a login makes the call
 */
public record TokenMask(List<String> known, List<WireRequest> sent, boolean isLogin) {
  /** The mask of a call that has no tokens yet. */
  public static final TokenMask NONE = new TokenMask(List.of(), List.of(), false);

  /** A shorter token, as of a stub, would match too much other text. */
  private static final int MIN_LENGTH = 6;

  /** How much of a token is compared. */
  private static final int MAX_LENGTH = 1_000;

  /** How much of a request's body is searched for tokens. */
  private static final int MAX_SEARCHED = 4_000;

  private static final Pattern SPECIAL = Pattern.compile("[^\\w.-]");

  /** Returns a copy that knows more tokens. */
  public TokenMask and(List<String> tokens) {
    return new TokenMask(join(known, tokens), sent, isLogin);
  }

  /** Returns a copy that also masks the tokens in a request. */
  public TokenMask and(WireRequest request) {
    return new TokenMask(known, join(sent, List.of(request)), isLogin);
  }

  private static <T> List<T> join(List<T> list, List<T> more) {
    return list.isEmpty() ? more : Stream.concat(list.stream(), more.stream()).toList();
  }

  /** Returns a text with all tokens masked. */
  public String apply(String text) {
    Stream<String> all = Stream.concat(known.stream(), sent.stream().flatMap(TokenMask::tokensOf));
    return Tokens.mask(replace(all, text));
  }

  /** Returns a text with only the known tokens masked. */
  public String withoutKnown(String text) {
    for (String token : known) { // most texts have none, and every call's name comes here
      if (mayHold(text, token)) {
        return replace(known.stream(), text);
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
    return mayHold(text, token)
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

  /** Replaces the longest first, in case one token contains another. */
  private static String replace(Stream<String> tokens, String text) {
    return tokens
        .filter(token -> mayHold(text, token))
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .reduce(
            text,
            (rest, token) ->
                pattern(token).matcher(rest.replace(token, Tokens.MASK)).replaceAll(Tokens.MASK));
  }

  /** A cheap test: the text is long enough, and has the token's start if nothing escapes that. */
  private static boolean mayHold(String text, String token) {
    if (token.length() < MIN_LENGTH || text.length() < Math.min(token.length(), MAX_LENGTH)) {
      return false;
    }
    int plain = 0;
    while (plain < MIN_LENGTH
        && token.charAt(plain) < 128
        && Character.isLetterOrDigit(token.charAt(plain))) {
      plain++;
    }
    return text.contains(token.substring(0, plain));
  }

  /** Matches a token whose special characters may be escaped for a URL, JSON or HTML. */
  private static Pattern pattern(String token) {
    String start = token.substring(0, Math.min(token.length(), MAX_LENGTH));
    String escaped = SPECIAL.matcher(start).replaceAll(TokenMask::encodings).replace(".", "\\.");
    return Pattern.compile(start.equals(token) ? escaped : escaped + "[^\\s\"'&<]*+");
  }

  /** The group is atomic, or each plus sign would double the work. */
  private static String encodings(MatchResult special) {
    String hex = Integer.toHexString(special.group().codePointAt(0));
    return Matcher.quoteReplacement(
        "(?>(?i)%(?:25)?HEX|\\\\u0*HEX|&#?\\w+;|\\\\?\\x{HEX}|[ +])".replace("HEX", hex));
  }
}
