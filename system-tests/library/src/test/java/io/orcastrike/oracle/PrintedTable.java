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
   * @param cells by the first word of the column's title
   */
  record Line(String scenario, String name, Map<String, String> cells) {
    Optional<BigDecimal> number(String column) {
      String digits = Objects.requireNonNull(cells.get(column), column).replaceAll("[^\\d.]", "");
      return digits.isEmpty() ? Optional.empty() : Optional.of(new BigDecimal(digits));
    }
  }

  private PrintedTable() {}

  static List<Line> ofText(String text) {
    return indented(
        text.lines()
            .dropWhile(each -> !each.contains(" ok/s "))
            .takeWhile(each -> each.matches(".*\\S  +\\S.*"))
            .map(line -> line.replaceFirst("^ +count", "request  count"))
            .map(line -> line.replaceFirst("^    ", WIDE_SPACE).trim())
            .map(line -> List.of(line.split("  +")))
            .toList());
  }

  static List<Line> ofMarkdown(String text) {
    return indented(
        text.lines()
            .dropWhile(line -> !line.matches("\\| *request *\\| *count.*"))
            .takeWhile(line -> line.startsWith("|"))
            .filter(line -> !line.contains("--"))
            .map(line -> all("\\| *([^|]*?) *(?=\\|)", line.replaceAll("[\\\\`]", "")))
            .toList());
  }

  /** Takes the titles, the total, and then scenarios with their requests indented below them. */
  private static List<Line> indented(List<List<String>> printed) {
    List<List<String>> rows = new ArrayList<>();
    String scenario = "";
    for (List<String> row : printed) {
      List<String> cells = new ArrayList<>(row);
      String name = cells.removeFirst();
      boolean isScenario = rows.size() > 1 && !name.startsWith(WIDE_SPACE);
      scenario = isScenario ? name : scenario;
      cells.addAll(0, List.of(scenario, isScenario ? "" : name.strip()));
      rows.add(cells);
    }
    return lines(rows);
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

  /** Takes the titles, and then rows that begin with a scenario and a request. */
  private static List<Line> lines(List<List<String>> rows) {
    List<String> titles = rows.getFirst();
    List<Line> lines = new ArrayList<>();
    for (List<String> row : rows.subList(1, rows.size())) {
      Map<String, String> cells = new HashMap<>();
      for (int i = 2; i < titles.size(); i++) {
        cells.put(titles.get(i).split(" ", -1)[0], row.get(i));
      }
      lines.add(new Line(row.getFirst(), row.get(1), cells));
    }
    return lines;
  }
}
