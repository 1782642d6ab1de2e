package io.orcastrike.core.internal.load;

import io.orcastrike.api.Row;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads RFC 4180 CSV with a header line. Quoted fields may contain commas, doubled quotes and line
 * breaks. Blank lines are skipped.
 */
final class CsvReader {
  private final byte[] text;
  private final String where;
  private int at;
  private int line = 1;

  private CsvReader(byte[] text, String where, int at) {
    this.text = text;
    this.where = where;
    this.at = at;
  }

  /**
   * Returns the rows below the header.
   *
   * @param text in UTF-8
   * @throws IllegalArgumentException naming the line at fault
   */
  static FileRows rows(byte[] text, String where) {
    CsvReader reader = new CsvReader(text, where, 0);
    List<String> header = reader.header();
    IntStream.Builder begins = IntStream.builder();
    while (reader.isBeforeRecord()) {
      begins.add(reader.at);
      reader.fields(header);
    }
    return new FileRows(
        text, begins.build().toArray(), at -> new CsvReader(text, where, at).row(header));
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
    while (at < text.length && text[at] == ',') {
      at++;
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
    return at == text.length || text[at] == ',' || text[at] == '\r' || text[at] == '\n';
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
