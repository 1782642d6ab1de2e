package io.orcastrike.core.internal.load;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Row;
import io.orcastrike.shaded.jackson.core.JsonFactory;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.core.JsonStreamContext;
import io.orcastrike.shaded.jackson.core.JsonToken;
import io.orcastrike.shaded.jackson.core.StreamReadConstraints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads JSON objects as rows. Values other than strings keep their text, so no digit is lost. */
final class JsonRows {
  /** The file is in memory anyway, and a long string must not fail once the load has begun. */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
          .build();

  /** The parts of Jackson's messages that are meant for its programmers. */
  private static final Pattern JARGON =
      Pattern.compile(
          " \\((code \\d+[^)]*|not recognized.*|[^(]*\\[Source: .*)\\)|(: enable|, from) `.*`( to"
              + " allow)?");

  private final FileText text;
  private final FileRows rows;

  private JsonRows(FileText text) {
    this.text = text;
    this.rows = new FileRows(text, (begin, _, place) -> parse(begin, in -> row(in, begin, place)));
  }

  /**
   * Returns the objects of an array, which may be the only field of an object.
   *
   * @throws IllegalArgumentException naming the line at fault
   */
  static FileRows ofArray(FileText text) {
    JsonRows reader = new JsonRows(text);
    return reader.parse(0, in -> in.nextToken() == null ? reader.rows : reader.document(in));
  }

  /**
   * Like {@link #ofArray}, for one object after another; a file that is an array is read as one.
   */
  static FileRows ofLines(FileText text) {
    JsonRows reader = new JsonRows(text);
    return reader.parse(
        0, in -> in.nextToken() == JsonToken.START_ARRAY ? reader.document(in) : reader.lines(in));
  }

  /** Writes a row as a line that {@link #ofLines} reads. */
  static void writeLine(Row row, ByteArrayOutputStream out) throws IOException {
    try (JsonGenerator json = FACTORY.createGenerator(out)) {
      json.writeStartObject();
      for (Map.Entry<String, String> field : row.fields().entrySet()) {
        json.writeFieldName(field.getKey());
        if (row.isJson(field.getKey())) {
          json.writeRawValue(field.getValue().replace('\n', ' '));
        } else {
          json.writeString(field.getValue());
        }
      }
      json.writeEndObject();
      json.writeRaw('\n');
    }
  }

  /** Reads the file's value from its first token on. */
  private FileRows document(JsonParser in) throws IOException {
    boolean isWrapped = in.currentToken() != JsonToken.START_ARRAY;
    if (isWrapped) {
      parse(0, this::requireOnlyAnArray);
      in.nextValue();
    }
    while (in.nextToken() != JsonToken.END_ARRAY) {
      addObject(in);
      in.skipChildren();
    }
    if (!isWrapped && in.nextToken() != null) {
      throw text.fault(offset(in), "invalid JSON: more follows after the end of the array");
    }
    return rows;
  }

  /** Beside other fields, an array could as well be a part of a single row. */
  private boolean requireOnlyAnArray(JsonParser in) throws IOException {
    in.nextToken();
    int begin = offset(in);
    int fields = 0;
    String array = "";
    while (!in.getParsingContext().inRoot()) {
      JsonStreamContext parent = in.getParsingContext();
      JsonToken token = in.nextToken();
      fields += token == JsonToken.FIELD_NAME && parent.getNestingDepth() == 1 ? 1 : 0;
      if (array.isEmpty() && token == JsonToken.START_OBJECT && parent.inArray()) {
        array = parent.getParent().pathAsPointer().toString();
      }
    }
    if (in.nextToken() != null) {
      throw text.fault(
          begin, "expected a JSON array; for one object per line, use Feeder.jsonLines(...)");
    }
    if (array.isEmpty()) {
      throw text.fault(begin, "expected a JSON array with an object for each row: [{...}, {...}]");
    }
    if (fields > 1 || array.lastIndexOf('/') > 0) {
      throw text.fault(
          begin,
          "expected a JSON array, found an object with one inside \"%s\"; save only that array"
              .formatted(array.substring(1)));
    }
    return true;
  }

  private FileRows lines(JsonParser in) throws IOException {
    while (in.currentToken() != null) {
      int begin = addObject(in);
      try {
        in.skipChildren();
      } catch (JsonProcessingException e) { // a line that lacks its end fails in a later one
        throw invalid(begin, e.getOriginalMessage());
      }
      boolean spansLines = rows.size() == 1 && text.lineAt(offset(in)) > text.lineAt(begin);
      if (in.nextToken() == null && spansLines) {
        return ofArray(text); // a single object, which may hold the array
      }
    }
    return rows;
  }

  /** Adds the object that starts at the current token, and returns where that is. */
  private int addObject(JsonParser in) throws IOException {
    int begin = offset(in);
    if (in.currentToken() != JsonToken.START_OBJECT) {
      boolean mayBeSecret = in.hasToken(JsonToken.VALUE_STRING); // as in a list of tokens
      throw text.fault(
          begin, "expected a JSON object, found " + (mayBeSecret ? "a string" : in.getText()));
    }
    rows.addRowAt(begin);
    return begin;
  }

  private Row row(JsonParser in, int base, Supplier<String> place) throws IOException {
    Map<String, String> fields = new LinkedHashMap<>();
    Set<String> jsonFields = new HashSet<>();
    in.nextToken();
    while (in.nextValue() != JsonToken.END_OBJECT) {
      String name = in.currentName();
      if (in.currentToken() == JsonToken.VALUE_STRING) {
        jsonFields.remove(name); // of two fields with one name, the last counts
      } else {
        jsonFields.add(name);
      }
      if (in.currentToken().isScalarValue()) {
        fields.put(name, in.getText());
      } else {
        int begin = offset(in);
        fields.put(name, text.part(base + begin, base + offset(in.skipChildren()) + 1));
      }
    }
    return Inspection.row(fields, jsonFields, place, _ -> "");
  }

  /** Returns where the current token begins, counted from where the parser began. */
  private static int offset(JsonParser in) {
    return (int) in.currentTokenLocation().getByteOffset();
  }

  private <T> T parse(int from, Reading<T> reading) {
    try (JsonParser in = FACTORY.createParser(text.bytes, from, text.length - from)) {
      try {
        return reading.from(in);
      } catch (JsonProcessingException e) {
        long at = from + in.currentLocation().getByteOffset() - 1;
        throw invalid(Math.clamp(at, from, text.length), e.getOriginalMessage());
      }
    } catch (IOException e) {
      throw invalid(from, e.toString());
    }
  }

  private IllegalArgumentException invalid(int offset, String message) {
    String cause = JARGON.matcher(message).replaceAll("");
    boolean followsComma = cause.matches(".*(']'.: expected a|'}'.: was expecting double).*");
    return text.fault(
        offset,
        "invalid JSON: "
            + cause
            + (followsComma ? "; a comma after the last item is not allowed" : ""));
  }

  private interface Reading<T> {
    T from(JsonParser in) throws IOException;
  }
}
