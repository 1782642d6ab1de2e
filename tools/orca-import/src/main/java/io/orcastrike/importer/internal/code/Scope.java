package io.orcastrike.importer.internal.code;

import static io.orcastrike.importer.internal.code.Symbol.CALL;
import static io.orcastrike.importer.internal.code.Symbol.DRONE;
import static io.orcastrike.importer.internal.code.Symbol.HTTP;
import static io.orcastrike.importer.internal.code.Symbol.IT;
import static io.orcastrike.importer.internal.code.Symbol.RESPONSE;
import static io.orcastrike.importer.internal.code.Symbol.TARGET;
import static io.orcastrike.importer.internal.code.Symbol.USER;
import static io.orcastrike.importer.internal.code.Symbol.USERS;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import io.orcastrike.importer.internal.code.Expression.Identifier;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Derives distinct names of variables from any text. Used by one thread. */
public final class Scope {
  private static final int MAX_DESCRIPTION_LENGTH = 80;
  private static final List<String> ORDINALS =
      List.of("second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth");

  private final Set<String> taken =
      Stream.of(IT, USER, USERS, HTTP, DRONE, TARGET, RESPONSE, CALL)
          .map(Symbol::source)
          .collect(toCollection(HashSet::new));

  /** Tells whether a variable could be named after a text without being numbered. */
  public boolean isFree(String description) {
    return !taken.contains(name(description));
  }

  /** Takes a name: {@code token}, then {@code token2}. */
  public Identifier numbered(String description) {
    String name = name(description);
    String free = name;
    for (int i = 2; !taken.add(free); i++) {
      free = name + i;
    }
    return new Identifier(free);
  }

  /** Takes a name: {@code taskId}, then {@code secondTaskId}. */
  Identifier withOrdinal(String description) {
    String name = name(description);
    return numbered(
        Stream.concat(Stream.of(name), ORDINALS.stream().map(each -> each + capitalized(name)))
            .filter(each -> !taken.contains(each))
            .findFirst()
            .orElse(name));
  }

  /** Joins the ASCII letters and digits of a text in camel case. */
  private static String name(String description) {
    String text = description.substring(0, Math.min(description.length(), MAX_DESCRIPTION_LENGTH));
    String words = text.matches(".*[A-Z]{2}.*") ? text.toLowerCase(Locale.ROOT) : text;
    String joined =
        Stream.of(words.split("[^A-Za-z0-9]+", -1)).map(Scope::capitalized).collect(joining());
    String name =
        joined.isEmpty() ? "" : Character.toLowerCase(joined.charAt(0)) + joined.substring(1);
    return Identifier.isValid(name) ? name : "value" + name;
  }

  private static String capitalized(String word) {
    return word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }
}
