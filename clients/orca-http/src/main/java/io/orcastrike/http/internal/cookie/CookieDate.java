package io.orcastrike.http.internal.cookie;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates of cookies and other HTTP dates, in whatever order their parts come, by section 5.1.1
 * of RFC 6265.
 */
public final class CookieDate {
  private static final Pattern DELIMITERS = Pattern.compile("[\\t -/;-@\\[-`{-~]+");
  private static final Pattern TIME = Pattern.compile("(\\d{1,2}):(\\d{1,2}):(\\d{1,2})(\\D.*)?");
  private static final Pattern DAY = Pattern.compile("(\\d{1,2})(\\D.*)?");
  private static final Pattern YEAR = Pattern.compile("(\\d{2,4})(\\D.*)?");
  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final Pattern MONTH = Pattern.compile("(?is)(" + String.join("|", MONTHS) + ").*");

  private CookieDate() {}

  /** Parses a date; null if it is invalid. */
  public static @Nullable Instant of(String text) {
    List<String> tokens = new ArrayList<>(List.of(DELIMITERS.split(text, -1)));
    Matcher time = take(TIME, tokens); // in this order, since a token may match several parts
    Matcher day = take(DAY, tokens);
    Matcher month = take(MONTH, tokens);
    Matcher year = take(YEAR, tokens);
    if (time == null || day == null || month == null || year == null) {
      return null;
    }
    int parsed = number(year, 1);
    int century = parsed < 70 ? 2000 : parsed < 100 ? 1900 : 0;
    try {
      return LocalDateTime.of(
              century + parsed,
              MONTHS.indexOf(Cookie.lower(month.group(1))) + 1,
              number(day, 1),
              number(time, 1),
              number(time, 2),
              number(time, 3))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException _) {
      return null; // such as the 31st of February
    }
  }

  /** Removes the first token that matches a date part, and returns the match. */
  private static @Nullable Matcher take(Pattern part, List<String> tokens) {
    for (int i = 0; i < tokens.size(); i++) {
      Matcher matcher = part.matcher(tokens.get(i));
      if (matcher.matches()) {
        tokens.remove(i);
        return matcher;
      }
    }
    return null;
  }

  private static int number(Matcher part, int group) {
    return Integer.parseInt(part.group(group));
  }
}
