package io.orcastrike.maven;

import io.orcastrike.api.Experimental;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Maven coordinates of a test, written {@code group:artifact:version}, {@code
 * group:artifact:version:class} or {@code group:artifact:version#class}.
 *
 * <p>Immutable.
 *
 * @param group such as {@code com.acme}
 * @param artifact such as {@code shop-test}
 * @param version one version, which may be a snapshot; no range, not LATEST or RELEASE
 * @param className the test class; empty if there is only one test
 */
@Experimental
public record Coordinates(
    String group, String artifact, String version, Optional<String> className) {
  private static final Pattern TEXT =
      Pattern.compile("([^:#]*):([^:#]*):([^:#]*)(?:[:#](.*))?", Pattern.DOTALL);

  // A valid repository folder name. Prevents path traversal and log injection.
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+-]{0,199}");
  private static final Pattern CLASS = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$.]{0,499}");
  private static final Pattern TIMESTAMP = Pattern.compile("(?:.*-)?(\\d{8}\\.\\d{6})-\\d+");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd.HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern RANGE = Pattern.compile("[\\[(].*|.*,.*|.*[])]");
  private static final Pattern MOVING = Pattern.compile("(?i)LATEST|RELEASE");

  /**
   * Checks the parts.
   *
   * @throws IllegalArgumentException naming the invalid part
   */
  public Coordinates {
    require(NAME, "group", group);
    require(NAME, "artifact", artifact);
    if (RANGE.matcher(version).matches()) {
      throw new IllegalArgumentException(
          "version ranges are not supported: \"%s\"".formatted(version));
    }
    if (MOVING.matcher(version).matches()) {
      throw new IllegalArgumentException(
          "%s is not a fixed version, and all drones must use the same one".formatted(version));
    }
    require(NAME, "version", version);
    className.ifPresent(name -> require(CLASS, "class", name));
  }

  /**
   * Tells whether text looks like coordinates, valid or not, rather than a path: it has at least
   * two colons and no slash.
   */
  public static boolean isCoordinates(String text) {
    return TEXT.matcher(text).matches() && text.indexOf('/') < 0 && text.indexOf('\\') < 0;
  }

  /**
   * Parses coordinates.
   *
   * @throws TestNotFoundException if they are invalid; the message says why
   */
  public static Coordinates parse(String text) throws TestNotFoundException {
    try {
      Matcher matcher = TEXT.matcher(text);
      if (!matcher.matches()) {
        throw new IllegalArgumentException("expected group:artifact:version");
      }
      return new Coordinates(
          matcher.group(1),
          matcher.group(2),
          matcher.group(3),
          Optional.ofNullable(matcher.group(4)));
    } catch (IllegalArgumentException e) {
      throw TestNotFoundException.of(
          "invalid Maven coordinates: " + e.getMessage(),
          "\"%s\"".formatted(text),
          "a typo; extensions and classifiers are not supported",
          "com.acme:shop-test:1.2, or com.acme:shop-test:1.2#com.acme.ShopTest");
    }
  }

  private static void require(Pattern pattern, String part, String value) {
    if (!pattern.matcher(value).matches()) {
      throw new IllegalArgumentException(
          value.isEmpty()
              ? "the %s is empty".formatted(part)
              : "\"%s\" is not a valid %s".formatted(value, part));
    }
  }

  /** Tells whether the version is a snapshot, with or without a timestamp. */
  public boolean isSnapshot() {
    return version.endsWith("SNAPSHOT") || TIMESTAMP.matcher(version).matches();
  }

  /** Returns when a snapshot was deployed, if its version says so. */
  Optional<Instant> timestamp() {
    Matcher parts = TIMESTAMP.matcher(version);
    try {
      return parts.matches()
          ? Optional.of(TIME.parse(parts.group(1), Instant::from))
          : Optional.empty();
    } catch (DateTimeParseException _) {
      return Optional.empty(); // digits that are no date
    }
  }

  /** Tells whether a group is, or lies below, another one: com.acme.shop below com.acme. */
  boolean isBelow(String other) {
    return group.equals(other) || group.startsWith(other + ".");
  }

  Coordinates withVersion(String other) {
    return new Coordinates(group, artifact, other, className);
  }

  /** Returns group, artifact and version, without the class. */
  String withoutClass() {
    return group + ":" + artifact + ":" + version;
  }

  /** Returns what {@link #parse} reads. */
  @Override
  public String toString() {
    return withoutClass() + className.map(name -> ":" + name).orElse("");
  }
}
