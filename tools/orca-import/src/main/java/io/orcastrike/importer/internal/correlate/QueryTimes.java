package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.number;
import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times in a query that move with the clock: a cache buster, or the ends of a range such as the
 * last hour. They do so if one of them is a time during the visit. It need not be that of the
 * request, since a script may have read the clock when its page was loaded, or rounded the time.
 *
 * <p>Used by one thread.
 */
final class QueryTimes {
  /** Seconds with or without a fraction, or milli-, micro- or nanoseconds, from 2001 to 2286. */
  private static final Pattern EPOCH = Pattern.compile("\\d{10}(\\.\\d{1,9}|(\\d{3}){0,3})");

  private static final Pattern ISO = Pattern.compile("\\d{4}-[\\d-]{5}T[\\d:]{8}(\\.\\d{3})?Z");

  /** A phone number or an invoice's may look like a time, too. Matches {@link Secrets#words}. */
  private static final Pattern END_OF_RANGE =
      Pattern.compile(
          ".* (from|to|start|begin|end|since|until|after|before|min|max|gte?|lte?)(time|date)?("
              + " .*)?");

  private static final int SECONDS_DIGITS = 10;
  private static final int MILLIS_DIGITS = 13;

  /** A time this close to that of its request stands for "now". */
  private static final long NOW_MILLIS = 5_000;

  private static final long ROUNDING_MILLIS = 60_000;

  /** A number that is further away is rather something else, or a fixed date. */
  private static final long MAX_RANGE_MILLIS = Duration.ofDays(400).toMillis();

  /** How long before "now" each value is. */
  private final Map<String, Long> millisAgo = new HashMap<>();

  private final Supplier<Expression> declareNow;
  private @Nullable Expression now;

  /**
   * Finds the times of a call.
   *
   * @param earlier the calls before it. A number that one of them sent in its path or body stays
   *     the same
   * @param declareNow declares a variable for the current time, which is needed to keep two times
   *     exactly apart
   */
  QueryTimes(List<Exchange> earlier, Exchange call, Supplier<Expression> declareNow) {
    long visitStart = (earlier.isEmpty() ? call : earlier.getFirst()).startedAt();
    this.declareNow = declareNow;
    long sent = call.poll() == null ? call.startedAt() : call.endedAt(); // a poll has its last URL
    LongPredicate isInVisit =
        time -> time >= visitStart - ROUNDING_MILLIS && time <= sent + ROUNDING_MILLIS;
    Map<String, Long> times = new HashMap<>();
    for (Field field : call.query()) {
      String value =
          field.value().isEmpty() ? field.name() : field.value(); // as in "?1799421019221"
      boolean isEnd =
          END_OF_RANGE.matcher(Secrets.words(field.name())).matches()
              && !Names.identifies(field.name());
      parse(value)
          .filter(
              time -> isInVisit.test(time) || (isEnd && Math.abs(time - sent) <= MAX_RANGE_MILLIS))
          .filter(_ -> !wasSent(value, earlier))
          .ifPresent(time -> times.put(value, time));
    }
    times.values().stream()
        .filter(isInVisit::test)
        .min(Comparator.comparingLong(time -> Math.abs(time - sent)))
        .map(nearest -> Math.abs(nearest - sent) <= NOW_MILLIS ? nearest : sent)
        .ifPresent(then -> times.forEach((value, time) -> millisAgo.put(value, then - time)));
  }

  private static boolean wasSent(String value, List<Exchange> calls) {
    Pattern whole = Pattern.compile("(?<!\\d)" + Pattern.quote(value) + "(?!\\d)");
    return calls.stream()
        .flatMap(each -> Stream.of(each.uri().getPath(), each.body()))
        .anyMatch(text -> text.contains(value) && whole.matcher(text).find());
  }

  /** Returns the milliseconds of the epoch that a value stands for, if it may be a time. */
  private static Optional<Long> parse(String value) {
    if (EPOCH.matcher(value).matches()) {
      String fraction = value.substring(SECONDS_DIGITS).replace(".", "");
      BigDecimal seconds = new BigDecimal(value.substring(0, SECONDS_DIGITS) + "." + fraction);
      return Optional.of(seconds.movePointRight(3).longValue());
    }
    try {
      return Optional.of(value)
          .filter(ISO.asMatchPredicate())
          .map(text -> Instant.parse(text).toEpochMilli());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Returns the string that takes the place of a recorded time, in the same format. */
  Optional<Expression> of(String value) {
    return Optional.ofNullable(millisAgo.get(value)).map(ago -> format(before(ago), value));
  }

  private Expression before(long millis) {
    if (now == null) {
      now = millisAgo.size() == 1 ? Symbol.INSTANT.invoke("now") : declareNow.get();
    }
    String method = millis < 0 ? "plus" : "minus";
    if (millis % 1_000 != 0) {
      return now.invoke(method + "Millis", number(Math.abs(millis)));
    }
    return millis == 0 ? now : now.invoke(method + "Seconds", number(Math.abs(millis) / 1_000));
  }

  private static Expression format(Expression instant, String like) {
    Expression seconds = instant.invoke("getEpochSecond");
    Expression millis = instant.invoke("toEpochMilli");
    if (like.endsWith("Z")) {
      return like.contains(".")
          ? Symbol.ISO_MILLIS.invoke("format", instant)
          : Symbol.INSTANT.invoke("ofEpochSecond", seconds).invoke("toString");
    }
    if (like.contains(".")) {
      return Symbol.BIG_DECIMAL.invoke("valueOf", millis, number(3)).invoke("toString");
    }
    Expression digits =
        Symbol.STRING.invoke("valueOf", like.length() == SECONDS_DIGITS ? seconds : millis);
    return like.length() <= MILLIS_DIGITS
        ? digits
        : digits.invoke("concat", text("0".repeat(like.length() - MILLIS_DIGITS)));
  }
}
