package io.orcastrike.probes.incidents;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Stores thread dumps in little space. A dump is a list of pieces, and a piece is a list of lines.
 * Each piece and each line is stored once, and known by its index.
 */
record DumpTexts(List<String> lines, List<List<Integer>> pieces) {
  private static final Pattern THREAD = Pattern.compile("^(\".*\" #\\d+ ).*");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\S+");
  private static final Pattern IP_ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");
  private static final Pattern MONITOR = Pattern.compile("(?<=<0x|@)\\p{XDigit}+(?=>)");

  String text(List<Integer> dump) {
    return dump.stream()
        .flatMap(piece -> pieces.get(piece).stream())
        .map(lines::get)
        .collect(joining("\n"));
  }

  /** Keeps every thread with all its frames and monitors, but nothing about the machine. */
  static final class Builder {
    private final Map<String, Integer> lines = new LinkedHashMap<>();
    private final Map<List<Integer>, Integer> pieces = new LinkedHashMap<>();

    /** Adds the text of a dump, and returns its pieces. */
    List<Integer> add(String text) {
      // Monitor addresses change, so they are numbered. Monitors that no thread awaits share one
      // number.
      Map<String, Integer> awaited = new HashMap<>();
      text.lines()
          .filter(line -> line.contains("- ") && !line.contains("- locked"))
          .flatMap(line -> MONITOR.matcher(line).results())
          .forEach(found -> index(awaited, found.group()));

      List<Integer> dump = new ArrayList<>();
      List<Integer> piece = new ArrayList<>();
      for (String line : text.lines().toList()) {
        boolean isHeader =
            line.startsWith("\"") || line.startsWith("#") || line.startsWith("Found");
        if (isHeader) {
          cut(piece, dump);
          piece.add(index(lines, header(line)));
          cut(piece, dump);
        } else if (line.stripLeading().startsWith("- ")) {
          piece.add(
              index(
                  lines,
                  MONITOR
                      .matcher(line)
                      .replaceAll(at -> String.valueOf(1 + awaited.getOrDefault(at.group(), -1)))));
          cut(piece, dump);
        } else if (line.isEmpty() || Character.isWhitespace(line.charAt(0))) {
          piece.add(index(lines, line));
        }
      }
      cut(piece, dump);
      return dump;
    }

    private static String header(String line) {
      String name = THREAD.matcher(line).replaceFirst("$1").replaceFirst(" os_prio=.*", "");
      return IP_ADDRESS.matcher(TIME.matcher(name).replaceAll("-")).replaceAll("127.0.0.1");
    }

    private void cut(List<Integer> piece, List<Integer> dump) {
      if (!piece.isEmpty()) {
        dump.add(index(pieces, List.copyOf(piece)));
        piece.clear();
      }
    }

    private static <T> int index(Map<T, Integer> known, T value) {
      return known.computeIfAbsent(value, _ -> known.size());
    }

    DumpTexts build() {
      return new DumpTexts(List.copyOf(lines.keySet()), List.copyOf(pieces.keySet()));
    }
  }
}
