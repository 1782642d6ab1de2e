package io.orcastrike.api;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names in the text of a threshold. They are separated by commas, and quoted as in CSV. */
final class NameList {
  private static final Pattern PLAIN = Pattern.compile("[^,\"\\s](?:[^,\"]*[^,\"\\s])?");
  private static final Pattern NEXT =
      Pattern.compile("\\G\\s*(?:\"((?:[^\"]|\"\")*+)\"|(" + PLAIN + "))\\s*(,|\\z)");

  private NameList() {}

  static String format(List<String> names) {
    return names.stream()
        .map(name -> PLAIN.matcher(name).matches() ? name : quote(name))
        .collect(joining(", "));
  }

  static String quote(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** Returns the names, or empty if the text is malformed. */
  static Optional<List<String>> parse(String text) {
    List<String> names = new ArrayList<>();
    Matcher next = NEXT.matcher(text);
    while (next.find()) {
      String quoted = next.group(1);
      names.add(quoted == null ? next.group(2) : quoted.replace("\"\"", "\""));
      if (next.group(3).isEmpty()) {
        return Optional.of(names);
      }
    }
    return Optional.empty();
  }
}
