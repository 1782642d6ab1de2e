package io.orcastrike.core.internal.load;

import io.orcastrike.api.Row;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads RFC 4180 CSV. Quoted fields may contain separators, doubled quotes and line breaks. Blank
 * lines are skipped.
 */
final class CsvReader {
  /** Excel's way to name the separator, in a line before the header. */
  private static final Pattern DECLARATION = Pattern.compile("(?i)(\"?)sep=([^\"\r\n])\\1\r?\n");

  private static final int MAX_DECLARATION_BYTES = 16;
  private static final List<String> USUAL_SEPARATORS = List.of(",", ";", "\t", "|");

  private final byte[] text;
  private final String where;
  private final byte[] separator;
  private int at;
  private int line = 1;

  private CsvReader(byte[] text, String where, byte[] separator, int at) {
    this.text = text;
    this.where = where;
    this.separator = separator;
    this.at = at;
  }

  /**
   * Returns the rows below the header.
   *
   * @param text in UTF-8
   * @param separator applies unless the file names its own, or it is a comma and the header has
   *     only one other kind
   * @param columns the names of the fields if the text has no header; otherwise empty
   * @throws IllegalArgumentException naming the line at fault
   */
  static FileRows rows(byte[] text, String where, char separator, List<String> columns) {
    String start =
        new String(text, 0, Math.min(text.length, MAX_DECLARATION_BYTES), StandardCharsets.UTF_8);
    Matcher declared = DECLARATION.matcher(start);
    if (!declared.lookingAt()) {
      CsvReader reader = new CsvReader(text, where, utf8(String.valueOf(separator)), 0);
      return columns.isEmpty() ? reader.checkedRows() : reader.rows(columns);
    }
    CsvReader reader =
        new CsvReader(text, where, utf8(declared.group(2)), utf8(declared.group()).length);
    reader.line++;
    return columns.isEmpty() ? reader.rows() : reader.rows(columns);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Like {@link #rows()}, but first compares the separator with those in the header. */
  private FileRows checkedRows() {
    int own = countInHeader(separator);
    List<String> others =
        USUAL_SEPARATORS.stream()
            .filter(other -> !Arrays.equals(utf8(other), separator))
            .filter(other -> countInHeader(utf8(other)) >= Math.max(1, own))
            .sorted(Comparator.comparingInt(other -> -countInHeader(utf8(other))))
            .toList();
    if (others.isEmpty()) {
      return rows();
    }
    if (own == 0 && others.size() == 1 && separator[0] == ',') {
      return new CsvReader(text, where, utf8(others.getFirst()), 0).rows();
    }
    String likely = others.getFirst().replace("\t", "\\t");
    String hint =
        "the separator seems to be '%s': use Feeder.csv(\"%s\", '%s')"
            .formatted(likely, where, likely);
    if (own == 0) {
      throw new IllegalArgumentException(
          "%s: %s, or quote the header if it is a single name".formatted(where, hint));
    }
    try {
      return rows();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + "; " + hint, e);
    }
  }

  /** Counts a separator in the header line, outside of quotes. */
  private int countInHeader(byte[] wanted) {
    int count = 0;
    boolean isQuoted = false;
    for (int i = isBeforeRecord() ? at : text.length; i < text.length; i++) {
      isQuoted ^= text[i] == '"';
      if (!isQuoted && (text[i] == '\r' || text[i] == '\n')) {
        break;
      }
      count += !isQuoted && isAt(i, wanted) ? 1 : 0;
    }
    return count;
  }

  private boolean isAt(int offset, byte[] wanted) {
    int end = offset + wanted.length;
    return end <= text.length
        && text[offset] == wanted[0]
        && Arrays.equals(text, offset, end, wanted, 0, wanted.length);
  }

  private FileRows rows() {
    return rows(header());
  }

  private FileRows rows(List<String> header) {
    IntStream.Builder begins = IntStream.builder();
    while (isBeforeRecord()) {
      begins.add(at);
      fields(header);
    }
    return new FileRows(
        text,
        begins.build().toArray(),
        begin -> new CsvReader(text, where, separator, begin).row(header));
  }

  private List<String> header() {
    List<String> names = isBeforeRecord() ? record() : List.of();
    Set<String> known = new HashSet<>();
    for (String name : names) {
      if (!known.add(name) && !name.isEmpty()) {
        throw new IllegalArgumentException(
            "%s, line %s: duplicate field name \"%s\"".formatted(where, line - 1, name));
      }
    }
    return names;
  }

  private Row row(List<String> header) {
    List<String> fields = fields(header);
    Map<String, String> row = new LinkedHashMap<>();
    for (int i = 0; i < header.size(); i++) {
      row.put(header.get(i), fields.get(i));
    }
    return new Row(row);
  }

  private List<String> fields(List<String> header) {
    int first = line;
    List<String> fields = record();
    if (fields.size() != header.size()) {
      throw new IllegalArgumentException(
          "%s, line %s: expected %s fields %s, found %s"
              .formatted(where, first, header.size(), header, fields.size()));
    }
    return fields;
  }

  /** Skips blank lines and tells whether a record follows. */
  private boolean isBeforeRecord() {
    while (at < text.length && (text[at] == '\r' || text[at] == '\n')) {
      endLine();
    }
    return at < text.length;
  }

  private List<String> record() {
    List<String> fields = new ArrayList<>();
    fields.add(field());
    while (isAt(at, separator)) {
      at += separator.length;
      fields.add(field());
    }
    endLine();
    return fields;
  }

  private void endLine() {
    if (at < text.length && text[at] == '\r') {
      at++;
    }
    if (at < text.length && text[at] == '\n') {
      at++;
    }
    line++;
  }

  private String field() {
    if (at < text.length && text[at] == '"') {
      return quoted();
    }
    int start = at;
    while (!isAtEndOfField()) {
      at++;
    }
    return text(start, at);
  }

  private boolean isAtEndOfField() {
    return at == text.length || isAt(at, separator) || text[at] == '\r' || text[at] == '\n';
  }

  private String quoted() {
    int first = line;
    int start = ++at;
    boolean hasQuotes = false;
    for (; at < text.length; at++) {
      if (text[at] == '\n') {
        line++;
      } else if (text[at] == '"') {
        if (at + 1 == text.length || text[at + 1] != '"') {
          String field = text(start, at++);
          checkAfterQuote();
          return hasQuotes ? field.replace("\"\"", "\"") : field;
        }
        hasQuotes = true;
        at++;
      }
    }
    throw new IllegalArgumentException(
        "%s, line %s: unterminated quoted field".formatted(where, first));
  }

  private void checkAfterQuote() {
    if (!isAtEndOfField()) {
      int next = text(at, Math.min(at + 4, text.length)).codePointAt(0);
      throw new IllegalArgumentException(
          "%s, line %s: unexpected '%s' after a quoted field"
              .formatted(where, line, Character.toString(next)));
    }
  }

  private String text(int from, int to) {
    return new String(text, from, to - from, StandardCharsets.UTF_8);
  }
}
