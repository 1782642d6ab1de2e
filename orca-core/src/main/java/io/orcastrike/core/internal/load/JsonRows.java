package io.orcastrike.core.internal.load;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.orcastrike.api.Row;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads JSON objects as rows. Values other than strings keep their text, so no digit is lost. */
final class JsonRows {
  private static final JsonFactory FACTORY = new JsonFactory();

  private final byte[] text;
  private final String where;
  private final IntStream.Builder begins = IntStream.builder();

  private JsonRows(byte[] text, String where) {
    this.text = text;
    this.where = where;
  }

  /**
   * Returns the objects of an array.
   *
   * @param text in UTF-8
   * @throws IllegalArgumentException naming the line at fault
   */
  static FileRows ofArray(byte[] text, String where) {
    JsonRows rows = new JsonRows(text, where);
    return rows.parse(0, text.length, rows::array);
  }

  /** Like {@link #ofArray}, for one object per line; a file that is an array is read as one. */
  static FileRows ofLines(byte[] text, String where) {
    int first =
        IntStream.range(0, text.length)
            .map(i -> text[i])
            .filter(b -> b > ' ')
            .findFirst()
            .orElse(0);
    return first == '[' ? ofArray(text, where) : new JsonRows(text, where).lines();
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

  private FileRows array(JsonParser in) throws IOException {
    if (in.nextToken() != JsonToken.START_ARRAY) {
      throw fault(
          offset(in), "expected a JSON array; for one object per line, use Feeder.jsonLines(...)");
    }
    while (in.nextToken() != JsonToken.END_ARRAY) {
      begins.add(skipObject(in, 0));
    }
    requireEnd(in, 0);
    return rows();
  }

  private FileRows lines() {
    for (int at = 0; at < text.length; ) {
      int begin = at;
      while (at < text.length && text[at] != '\n') {
        at++;
      }
      parse(begin, at++, in -> line(in, begin));
    }
    return rows();
  }

  private boolean line(JsonParser in, int begin) throws IOException {
    boolean hasRow = in.nextToken() != null;
    if (hasRow) {
      begins.add(skipObject(in, begin));
      requireEnd(in, begin);
    }
    return hasRow;
  }

  /** Checks the object at the current token, and returns where it begins. */
  private int skipObject(JsonParser in, int base) throws IOException {
    int begin = base + offset(in);
    if (in.currentToken() != JsonToken.START_OBJECT) {
      throw fault(begin, "expected a JSON object, found " + in.getText());
    }
    in.skipChildren();
    return begin;
  }

  private void requireEnd(JsonParser in, int base) throws IOException {
    if (in.nextToken() != null) {
      throw fault(base + offset(in), "invalid JSON: more follows after the end of the value");
    }
  }

  private FileRows rows() {
    return new FileRows(
        text, begins.build().toArray(), begin -> parse(begin, text.length, in -> row(in, begin)));
  }

  private Row row(JsonParser in, int base) throws IOException {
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
        int length = offset(in.skipChildren()) + 1 - begin;
        fields.put(name, new String(text, base + begin, length, StandardCharsets.UTF_8));
      }
    }
    return new Row(fields, jsonFields);
  }

  /** Returns where the current token begins, counted from where the parser began. */
  private static int offset(JsonParser in) {
    return (int) in.currentTokenLocation().getByteOffset();
  }

  private <T> T parse(int from, int to, Reading<T> reading) {
    try (JsonParser in = FACTORY.createParser(text, from, to - from)) {
      return reading.from(in);
    } catch (JsonProcessingException e) {
      long at = e.getLocation() == null ? from : from + e.getLocation().getByteOffset();
      throw fault(Math.clamp(at, from, to), "invalid JSON: " + e.getOriginalMessage());
    } catch (IOException e) {
      throw fault(from, "invalid JSON: " + e.getMessage());
    }
  }

  private IllegalArgumentException fault(int offset, String what) {
    return new IllegalArgumentException(
        "%s, line %s: %s".formatted(where, FileRows.lineAt(text, offset), what));
  }

  private interface Reading<T> {
    T from(JsonParser in) throws IOException;
  }
}
