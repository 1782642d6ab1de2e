package io.orcastrike.http.internal.cookie;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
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

  private @Nullable Matcher time;
  private @Nullable Matcher day;
  private int month;
  private @Nullable Matcher year;

  private CookieDate() {}

  /** Parses a date; null if it is invalid. */
  public static @Nullable Instant of(String text) {
    CookieDate date = new CookieDate();
    for (String token : DELIMITERS.split(text, -1)) {
      date.take(token);
    }
    return date.instant();
  }

  /** Assigns a token to the first missing date part that it matches. */
  private void take(String token) {
    if (time == null && TIME.matcher(token).matches()) {
      time = matched(TIME, token);
    } else if (day == null && DAY.matcher(token).matches()) {
      day = matched(DAY, token);
    } else if (month == 0 && monthOf(token) > 0) {
      month = monthOf(token);
    } else if (year == null && YEAR.matcher(token).matches()) {
      year = matched(YEAR, token);
    }
  }

  private static Matcher matched(Pattern part, String token) {
    Matcher matcher = part.matcher(token);
    matcher.matches();
    return matcher;
  }

  private static int monthOf(String token) {
    return MONTHS.indexOf(Cookie.lower(token.substring(0, Math.min(3, token.length())))) + 1;
  }

  private @Nullable Instant instant() {
    if (time == null || day == null || month == 0 || year == null) {
      return null;
    }
    int parsed = number(year, 1);
    int century = parsed < 70 ? 2000 : parsed < 100 ? 1900 : 0;
    try {
      return LocalDateTime.of(
              century + parsed,
              month,
              number(day, 1),
              number(time, 1),
              number(time, 2),
              number(time, 3))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException e) {
      return null; // such as the 31st of February
    }
  }

  private static int number(Matcher part, int group) {
    return Integer.parseInt(part.group(group));
  }
}
