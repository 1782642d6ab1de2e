package io.orcastrike.core.internal.load;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Row;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.shaded.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import io.orcastrike.shaded.fastcsv.reader.CsvParseException;
import io.orcastrike.shaded.fastcsv.reader.CsvReader;
import io.orcastrike.shaded.fastcsv.reader.FieldMismatchStrategy;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads RFC 4180 CSV as rows. Empty lines, and those of several empty fields, are skipped. */
final class CsvRows {
  /** Excel's way to name the separator, in a line before the header. */
  private static final Pattern DECLARATION = Pattern.compile("(?i)(\"?)sep=([^\"\r\n])\\1\r?\n");

  /** How far the header is looked for. */
  private static final int START_BYTES = 64 * 1024;

  private static final int MAX_TITLE_LINES = 5;

  private final FileText text;
  private final CsvReader.CsvReaderBuilder format;

  /** Whether spaces around a field are no part of it. */
  private final boolean isPadded;

  private List<String> names = List.of();

  /** What to say if the header seems to be none; empty if the file needs no header. */
  private String title = "";

  /** Where the last row ends. A spreadsheet may leave a million empty lines after it. */
  private int end;

  private CsvRows(FileText text, String separator, boolean isPadded) {
    this.text = text;
    this.isPadded = isPadded;
    this.format =
        CsvReader.builder()
            .fieldSeparator(separator)
            .trimWhitespacesAroundQuotes(isPadded)
            .allowUnclosedQuote(false)
            .skipEmptyLines(false)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
  }

  /**
   * Returns the rows below the header.
   *
   * @param separator applies unless the file names its own, or it is a comma and the header has
   *     only one other kind
   * @param columns the names of the fields if the text has no header; otherwise empty
   * @throws IllegalArgumentException naming the line at fault
   */
  static FileRows of(FileText text, char separator, List<String> columns) {
    Matcher declared = DECLARATION.matcher(text.excerpt(0, START_BYTES));
    boolean isDeclared = declared.lookingAt();
    String own = isDeclared ? declared.group(2) : String.valueOf(separator);
    int start = isDeclared ? text.nextLine(0) : 0;
    if (!columns.isEmpty()) {
      return new CsvRows(text, own, false).read(start, columns);
    }
    String header = // without what is in quotes
        text.excerpt(start, START_BYTES)
            .replaceAll("\"[^\"]*\"", "\"")
            .lines()
            .dropWhile(line -> line.matches("[,;|\\s]*"))
            .findFirst()
            .orElse("");
    int ownCount = split(header, own).size();
    List<String> others =
        Stream.of(",", ";", "\t", "|")
            .filter(other -> !isDeclared && !other.equals(own))
            .filter(other -> split(header, other).size() >= Math.max(2, ownCount))
            .sorted(Comparator.comparingInt(other -> -split(header, other).size()))
            .toList();
    if (others.isEmpty() || (ownCount == 1 && others.size() == 1 && separator == ',')) {
      return of(text, start, header, others.isEmpty() ? own : others.getFirst());
    }
    String likely = others.getFirst().replace("\t", "\\t");
    String hint =
        "the separator seems to be '%s': use Feeder.csv(\"%s\", '%s')"
            .formatted(likely, text.name, likely);
    if (ownCount == 1) {
      throw new IllegalArgumentException(
          "%s: %s, or quote the header if it is a single name".formatted(text.name, hint));
    }
    try {
      return of(text, start, header, own);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(e.getMessage() + "; " + hint, e);
    }
  }

  /** Spaces around a name are padding in the whole file, unless they tell two names apart. */
  private static FileRows of(FileText text, int start, String header, String separator) {
    List<String> written = split(header, separator);
    List<String> stripped = written.stream().map(String::strip).toList();
    boolean isPadded =
        !stripped.equals(written)
            && duplicate(stripped.stream().filter(name -> !name.contains("\""))).isEmpty();
    return new CsvRows(text, separator, isPadded).read(start, List.of());
  }

  private static List<String> split(String line, String separator) {
    return List.of(line.split(Pattern.quote(separator), -1));
  }

  private static Optional<String> duplicate(Stream<String> names) {
    Set<String> known = new HashSet<>();
    return names.filter(name -> !known.add(name) && !name.isEmpty()).findFirst();
  }

  /** Checks every record, and notes where it begins. */
  private FileRows read(int start, List<String> columns) {
    names = columns;
    FileRows rows = new FileRows(text, this::row);
    Fields record = new Fields(columns.isEmpty());
    var in = new ByteArrayInputStream(text.bytes, start, text.length - start);
    int begin = start;
    long line = 1;
    end = text.length;
    try {
      for (var records = format.build(record, in).iterator(); records.hasNext(); records.next()) {
        for (; line < record.line; line++) {
          begin = text.nextLine(begin);
        }
        end = record.isEmpty ? Math.min(end, begin) : text.length;
        if (record.isEmpty) {
          continue;
        }
        if (record.values != null) {
          header(List.copyOf(record.values), begin);
          // A single name, such as "word", may well be a value too.
          record.header =
              names.stream().filter(name -> !name.isEmpty()).count() > 1 ? names : List.of();
          record.values = null;
        } else if (text.bytes[begin] == (byte) 0xEF && text.excerpt(begin, 3).equals("\uFEFF")) {
          throw text.fault(
              begin, "a byte order mark, as in joined files; remove it, and any second header");
        } else if (record.count == names.size() && record.repeatsHeader) {
          throw text.fault(
              begin,
              "the header is repeated, as in joined files; remove this line, or rename a column if"
                  + " it is data");
        } else if (record.count == names.size()) {
          rows.addRowAt(begin);
        } else {
          boolean mayBeTitle = record.count > names.size() && rows.size() < MAX_TITLE_LINES;
          throw text.fault(
              begin,
              "expected %s %s, found %s%s"
                  .formatted(
                      Formats.plural(names.size(), "field"),
                      names,
                      record.count,
                      mayBeTitle ? title : ""));
        }
      }
    } catch (CsvParseException e) {
      String cause = String.valueOf(e.getMessage()).replaceFirst(" \\((0x|record).*", "");
      if (cause.contains("buffer size")) { // without it, an unclosed quote would fill the heap
        cause = "an unclosed quote, or a field of more than 16 million characters";
      }
      throw new IllegalArgumentException(
          "%s, line %s: invalid CSV: %s"
              .formatted(text.name, text.lineAt(start) - 1 + record.line, cause),
          e);
    }
    return rows;
  }

  private void header(List<String> fields, int begin) {
    Optional<String> duplicate = duplicate(fields.stream());
    if (duplicate.isPresent()) {
      throw text.fault(begin, "duplicate field name \"%s\"".formatted(duplicate.get()));
    }
    names = fields;
    title = "; line %s may be a title, but must be the header".formatted(text.lineAt(begin));
  }

  private Row row(int begin, int next, Supplier<String> place) {
    List<String> fields =
        Objects.requireNonNull(
            format.ofSingleCsvRecord(new Fields(true), text.part(begin, Math.min(next, end)))
                .values);
    Map<String, String> row = LinkedHashMap.newLinkedHashMap(names.size());
    for (int i = 0; i < names.size(); i++) {
      if (!names.get(i).isEmpty() || !fields.get(i).isEmpty()) {
        row.put(names.get(i), fields.get(i));
      }
    }
    return Inspection.row(row, Set.of(), place, this::advice);
  }

  /** Suspects a title if an unknown field's name is in the lines below the first. */
  private String advice(String field) {
    Pattern word = Pattern.compile("(?iu)(^|[\\s,;|\"])" + Pattern.quote(field) + "([\\s,;|\"]|$)");
    return word.matcher(text.excerpt(text.nextLine(0), 1024)).find() ? title : "";
  }

  /** One record at a time. Without values it allocates nothing, so that the heap need not grow. */
  private final class Fields extends AbstractBaseCsvCallbackHandler<Fields> {
    @Nullable List<String> values;
    long line;
    int count;
    boolean isEmpty;
    List<String> header = List.of();
    boolean repeatsHeader;
    private boolean isOneQuotedField;

    Fields(boolean keepsValues) {
      values = keepsValues ? new ArrayList<>() : null;
    }

    @Override
    protected void handleBegin(long startingLine) {
      line = startingLine;
      isEmpty = true;
      repeatsHeader = true;
      isOneQuotedField = false;
      if (values != null) {
        values.clear();
      }
    }

    @Override
    protected void handleField(int index, char[] chars, int offset, int length, boolean isQuoted) {
      count = index + 1;
      isEmpty &= !isQuoted || length == 0;
      isOneQuotedField = isQuoted && index == 0;
      for (int i = offset; isEmpty && i < offset + length; i++) {
        isEmpty = chars[i] == ' ';
      }
      repeatsHeader =
          repeatsHeader && index < header.size() && is(header.get(index), chars, offset, length);
      if (values != null) {
        String value = new String(chars, offset, length);
        values.add(isPadded && !isQuoted ? value.strip() : value);
      }
    }

    /** Tells whether a field is a name, apart from its case and any spaces around it. */
    private static boolean is(String name, char[] chars, int offset, int length) {
      int from = offset;
      int to = offset + length;
      while (from < to && chars[from] == ' ') {
        from++;
      }
      while (from < to && chars[to - 1] == ' ') {
        to--;
      }
      boolean isEqual = to - from == name.length();
      for (int i = 0; isEqual && i < name.length(); i++) {
        isEqual = Character.toLowerCase(chars[from + i]) == Character.toLowerCase(name.charAt(i));
      }
      return isEqual;
    }

    @Override
    protected Fields buildRecord() {
      isEmpty &= !isOneQuotedField;
      return this;
    }
  }
}
