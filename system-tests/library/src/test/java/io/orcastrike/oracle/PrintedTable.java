package io.orcastrike.oracle;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the table of scenarios and steps from an output, as a person would. */
final class PrintedTable {
  private static final String WIDE_SPACE = "\u2003";

  /**
   * A row of the table.
   *
   * @param group the row that it is indented below, if that is a step
   * @param cells by the first word of the column's title
   */
  record Line(String scenario, String group, String name, Map<String, String> cells) {
    Optional<BigDecimal> number(String column) {
      String digits = Objects.requireNonNull(cells.get(column), column).replaceAll("[^\\d.]", "");
      return digits.isEmpty() ? Optional.empty() : Optional.of(new BigDecimal(digits));
    }
  }

  private PrintedTable() {}

  static List<Line> ofText(String text) {
    List<List<String>> rows = new ArrayList<>();
    String scenario = "";
    for (String line :
        text.lines()
            .dropWhile(each -> !each.contains(" ok/s "))
            .takeWhile(each -> each.matches(".*\\S  +\\S+"))
            .toList()) {
      List<String> cells = new ArrayList<>(List.of(line.strip().split("  +")));
      int depth = line.indexOf(cells.getFirst()) / 2 - 1;
      String name = rows.isEmpty() ? "step" : cells.removeFirst();
      boolean isScenario = rows.size() > 1 && depth == 0;
      scenario = isScenario ? name : scenario;
      cells.addAll(
          0,
          List.of(
              scenario,
              isScenario ? "" : WIDE_SPACE.repeat(rows.size() > 1 ? depth - 1 : 0) + name));
      rows.add(cells);
    }
    return lines(rows);
  }

  static List<Line> ofMarkdown(String text) {
    return lines(
        text.lines()
            .dropWhile(line -> !line.matches("\\| *scenario *\\| *step *\\| *count.*"))
            .takeWhile(line -> line.startsWith("|"))
            .filter(line -> !line.contains("--"))
            .map(line -> all("\\| *([^|]*?) *(?=\\|)", line.replaceAll("[\\\\`]", "")))
            .toList());
  }

  static List<Line> ofHtml(String text) {
    String table = all("<table id=\"steps-table\"(.*?)</table>", text).getFirst();
    return lines(
        all("<tr(.*?)</tr>", table.replace("&quot;", "\"")).stream()
            .map(row -> all("<t[hd][^>]*>(.*?)</t[hd]>", row))
            .toList());
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /** Takes the titles, and then rows that begin with a scenario and an indented step. */
  private static List<Line> lines(List<List<String>> rows) {
    List<String> titles = rows.getFirst();
    Map<Integer, String> lastByDepth = new HashMap<>();
    List<Line> lines = new ArrayList<>();
    for (List<String> row : rows.subList(1, rows.size())) {
      Map<String, String> cells = new HashMap<>();
      for (int i = 2; i < titles.size(); i++) {
        cells.put(titles.get(i).split(" ", -1)[0], row.get(i));
      }
      String name = row.get(1).replace(WIDE_SPACE, "");
      int depth = row.get(1).length() - name.length();
      lastByDepth.put(depth, name);
      lines.add(new Line(row.getFirst(), lastByDepth.getOrDefault(depth - 1, ""), name, cells));
    }
    return lines;
  }
}
