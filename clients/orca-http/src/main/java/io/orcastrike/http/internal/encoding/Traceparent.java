package io.orcastrike.http.internal.encoding;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The W3C Trace Context header that links a request to a trace: {@code 00-<trace id>-<id of the
 * caller's span>-<flags>}.
 *
 * <p>Immutable.
 *
 * @param value the header value
 * @param id the trace id
 */
public record Traceparent(String value, String id) {
  public static final String NAME = "traceparent";

  private static final Pattern FORM = Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-.*");

  /**
   * Returns a header for a new trace.
   *
   * @param sampled whether the target is asked to keep the trace
   */
  public static Traceparent fresh(boolean sampled) {
    RandomGenerator random = ThreadLocalRandom.current();
    HexFormat hex = HexFormat.of();
    String id = hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong() | 1);
    String span = hex.toHexDigits(random.nextLong() | 1); // all zeros are not allowed
    return new Traceparent("00-" + id + "-" + span + (sampled ? "-01" : "-00"), id);
  }

  /** Parses a header set by the test. If it is malformed, the whole value is the id. */
  public static Traceparent of(String value) {
    Matcher form = FORM.matcher(value);
    return new Traceparent(value, form.matches() ? form.group(1) : value);
  }
}
