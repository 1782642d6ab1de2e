package io.orcastrike.importer.internal.read;

import io.orcastrike.shaded.jackson.core.JsonFactory;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonStreamContext;
import io.orcastrike.shaded.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A JSON text, with the positions of the keys and values that may vary. */
public record JsonScalars(String text, List<Scalar> scalars) {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int MAX_POINTER_LENGTH = 500;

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
  public static Optional<JsonScalars> parse(String body) {
    List<Scalar> scalars = new ArrayList<>();
    boolean isRpc = isRpc(body);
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
            && !(isRpc && isCallNumber(parser.getParsingContext()))) {
          Field field = new Field(name(parser.getParsingContext()), value);
          Kind kind = token.isNumeric() ? Kind.INTEGER : Kind.STRING;
          scalars.add(
              new Scalar(field, kind, from, (int) parser.currentLocation().getCharOffset()));
        }
      }
      return Optional.of(new JsonScalars(body, scalars));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the strings, numbers and booleans of a body by their pointers; none unless JSON. Those
   * with overlong pointers are left out.
   */
  public static Map<String, String> values(String body) {
    Map<String, String> values = new LinkedHashMap<>();
    boolean isRpc = isRpc(body);
    try (JsonParser parser = JSON.createParser(body)) {
      while (parser.nextToken() != null) {
        JsonStreamContext context = parser.getParsingContext();
        if (parser.currentToken().isScalarValue()
            && parser.currentToken() != JsonToken.VALUE_NULL
            && hasShortPointer(context)
            && !(isRpc && isCallNumber(context))) {
          values.put(context.pathAsPointer().toString(), parser.getText());
        }
      }
      return Collections.unmodifiableMap(values);
    } catch (IOException _) {
      return Map.of();
    }
  }

  /**
   * Each pointer repeats all keys above it, so long ones could take far more memory than the text.
   */
  private static boolean hasShortPointer(JsonStreamContext context) {
    int length = 0;
    for (JsonStreamContext each = context;
        !each.inRoot() && length <= MAX_POINTER_LENGTH;
        each = each.getParent()) {
      length += 1 + (each.hasCurrentName() ? each.getCurrentName().length() : 1);
    }
    return length <= MAX_POINTER_LENGTH;
  }

  private static boolean isRpc(String body) {
    return body.contains("\"jsonrpc\"");
  }

  /** In JSON-RPC, the client numbers its calls, which may be in an array. */
  private static boolean isCallNumber(JsonStreamContext context) {
    return "id".equals(context.getCurrentName())
        && context.getNestingDepth() == (context.getParent().inArray() ? 2 : 1);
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
