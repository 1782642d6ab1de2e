package io.orcastrike.importer.internal.read;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds UUIDs (RFC 9562) in texts. */
public final class Uuids {
  private static final Pattern ANY =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern RANDOM = Pattern.compile(".{14}[47].{4}[89ab].*");

  private Uuids() {}

  /** Returns the UUIDs in these texts. */
  public static Set<String> in(String... texts) {
    return Stream.of(texts)
        .flatMap(text -> ANY.matcher(text).results())
        .map(MatchResult::group)
        .collect(toUnmodifiableSet());
  }

  /** Tells whether a UUID has version 4 or 7. The others follow from a name or a machine. */
  static boolean isRandom(String uuid) {
    return RANDOM.matcher(uuid).matches();
  }
}
