package io.orcastrike.api.internal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises tokens in a text: JWTs, and the values of fields whose names end in {@code token},
 * {@code jwt} or {@code api key}. A token has no white space, so the message in {@code "token": "is
 * missing"} stays readable.
 */
public final class Tokens {
  /** What takes the place of a token. */
  public static final String MASK = "***";

  /** A regular expression for the end of a field's name. */
  public static final String NAME = "(?i:token|jwt|api[_-]?key)";

  private static final Pattern NAMED = Pattern.compile("(?s).*" + NAME);

  /** In each, group 1 leads up to the token, and group 2 is the token. A text may be cut off. */
  private static final List<Pattern> PLACES =
      Stream.of(
              // JSON, also as the "value" of an object, and JavaScript
              "(NAME[\"']?\\s*+:\\s*+(?:\\{[^{}]{0,200}?\"value\"\\s*+:)?"
                  + "\\s*+\"(?:Bearer )?)((?:[^\\s\"\\\\]++|\\\\.?)++)(?=\"|\\z)",
              "(NAME[\"']?\\s*+:\\s*+'(?:Bearer )?)([^\\s']++)(?='|\\z)",
              // JSON within a JSON string
              "(NAME\\\\\"\\s*+:\\s*+\\\\\")([^\\s\"\\\\]++)",
              // XML
              "(<[\\w:.-]{0,60}?NAME(?:\\s[^<>]{0,500})?(?<!/)>\\s*+(?:<!\\[CDATA\\[)?)"
                  + "([^\\s<\\]]++)(?=\\s*+(?:<|]|\\z))",
              // a field or a meta element of HTML, and a part of a multipart form
              "(NAME[\"']?\\s[^<>]{0,100}?(?:value|content)=[\"'])([^\\s\"'<>]++)(?=[\"']|\\z)",
              "(NAME\"\\r\\n\\r\\n)(\\S++)(?=\\r\\n--|\\z)",
              // a query, a form, a cookie or an attribute, but not the {placeholder} of a path
              "(NAME(?:=[\"']?|%3D))([^\\s\"'&<>;{}]++)",
              "((?<![A-Za-z])|(?<=%\\w\\w))(eyJ[\\w.-]++)")
          .map(place -> Pattern.compile(place.replace("NAME", NAME)))
          .toList();

  private Tokens() {}

  /** Tells whether a header, a parameter or a JSON pointer has the name of a token. */
  public static boolean isName(String name) {
    return NAMED.matcher(name).matches();
  }

  /** Returns the tokens in a text, as they are written there. */
  public static Stream<String> find(String text) {
    return PLACES.stream().flatMap(place -> place.matcher(text).results()).map(at -> at.group(2));
  }

  /** Returns a text with its tokens masked. */
  public static String mask(String text) {
    String masked = text;
    for (Pattern place : PLACES) {
      masked = place.matcher(masked).replaceAll("$1" + MASK);
    }
    return masked;
  }
}
