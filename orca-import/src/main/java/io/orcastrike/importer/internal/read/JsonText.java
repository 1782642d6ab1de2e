package io.orcastrike.importer.internal.read;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A JSON text, with the positions of the keys and values that may vary. */
public record JsonText(String text, List<Scalar> scalars) {
  private static final JsonFactory JSON = new JsonFactory();

  /** What a scalar is. */
  public enum Kind {
    KEY,
    STRING,
    INTEGER
  }

  /**
   * A scalar and its position in the text, quotes included.
   *
   * @param field has no name if it is a key
   */
  public record Scalar(Field field, Kind kind, int from, int to) {}

  /** Parses a body; empty unless it is a JSON object or array. */
  public static Optional<JsonText> parse(String body) {
    List<Scalar> scalars = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(body.toCharArray())) {
      if (parser.nextToken() == null || !parser.currentToken().isStructStart()) {
        return Optional.empty();
      }
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        String value = parser.getText();
        int from = (int) parser.currentTokenLocation().getCharOffset();
        if (token == JsonToken.FIELD_NAME && body.startsWith('"' + value + '"', from)) {
          scalars.add(new Scalar(new Field("", value), Kind.KEY, from, from + value.length() + 2));
        } else if ((token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NUMBER_INT)
            && !isCallNumber(body, parser.getParsingContext().pathAsPointer().toString())) {
          Field field = new Field(name(parser.getParsingContext()), value);
          Kind kind = token.isNumeric() ? Kind.INTEGER : Kind.STRING;
          scalars.add(
              new Scalar(field, kind, from, (int) parser.currentLocation().getCharOffset()));
        }
      }
      return Optional.of(new JsonText(body, scalars));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the strings, numbers and booleans of a body by their pointers; none unless JSON. */
  public static Map<String, String> values(String body) {
    Map<String, String> values = new LinkedHashMap<>();
    try (JsonParser parser = JSON.createParser(body)) {
      while (parser.nextToken() != null) {
        String pointer = parser.getParsingContext().pathAsPointer().toString();
        if (parser.currentToken().isScalarValue()
            && parser.currentToken() != JsonToken.VALUE_NULL
            && !isCallNumber(body, pointer)) {
          values.put(pointer, parser.getText());
        }
      }
      return values;
    } catch (IOException e) {
      return Map.of();
    }
  }

  /** In JSON-RPC, the client numbers its calls. */
  private static boolean isCallNumber(String body, String pointer) {
    return pointer.matches("(/\\d+)?/id") && body.contains("\"jsonrpc\"");
  }

  /** An element has the name of its array, and a "value" that of its object. */
  private static String name(JsonStreamContext context) {
    for (JsonStreamContext each = context; !each.inRoot(); each = each.getParent()) {
      String name = each.getCurrentName();
      if (name != null && !name.equals("value")) {
        return name;
      }
    }
    return "value";
  }

  /** Returns the keys and values, in order. */
  public List<Field> fields() {
    return scalars.stream().map(Scalar::field).toList();
  }
}
