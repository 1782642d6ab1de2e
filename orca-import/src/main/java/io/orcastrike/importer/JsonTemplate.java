package io.orcastrike.importer;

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
import java.util.function.Function;

/** A recorded JSON body, with a placeholder for each value that varies. */
record JsonTemplate(String text, List<Scalar> scalars) {
  private static final JsonFactory JSON = new JsonFactory();

  /** A key, string or integer, and its position in the text. */
  record Scalar(Field field, JsonToken type, int from, int to) {}

  /** Parses a body; empty unless it is a JSON object or array. */
  static Optional<JsonTemplate> parse(String body) {
    List<Scalar> scalars = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(body.toCharArray())) {
      if (parser.nextToken() == null || !parser.currentToken().isStructStart()) {
        return Optional.empty();
      }
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        String value = parser.getText();
        int from = (int) parser.currentTokenLocation().getCharOffset();
        if (token == JsonToken.FIELD_NAME && body.startsWith('"' + value + '"', from)) {
          scalars.add(new Scalar(new Field("", value), token, from, from + value.length() + 2));
        } else if ((token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NUMBER_INT)
            && !isCallNumber(body, parser.getParsingContext().pathAsPointer().toString())) {
          Field field = new Field(name(parser.getParsingContext()), value);
          scalars.add(
              new Scalar(field, token, from, (int) parser.currentLocation().getCharOffset()));
        }
      }
      return Optional.of(new JsonTemplate(body, scalars));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the strings, numbers and booleans of a body by their pointers; none unless JSON. */
  static Map<String, String> values(String body) {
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
    if (context.inRoot()) {
      return "value";
    }
    String name = context.getCurrentName();
    return name == null || name.equals("value") ? name(context.getParent()) : name;
  }

  List<Field> fields() {
    return scalars.stream().map(Scalar::field).toList();
  }

  /** Returns the arguments of {@code json(…)}, given the code for each value and key. */
  String arguments(
      Function<Field, String> codeOf, Function<Field, String> codeOfKey, Variables variables) {
    StringBuilder template = new StringBuilder();
    List<String> values = new ArrayList<>();
    int from = 0;
    for (Scalar each : scalars) {
      String code = (each.type() == JsonToken.FIELD_NAME ? codeOfKey : codeOf).apply(each.field());
      if (!code.equals(JavaText.quoted(each.field().value()))) {
        template.append(text.substring(from, each.from()).replace("%", "%%")).append("%s");
        values.add(
            each.type().isNumeric()
                ? "Long.valueOf(%s)".formatted(variables.asString(code))
                : code);
        from = each.to();
      }
    }
    template.append(text.substring(from).replace("%", "%%"));
    return values.isEmpty()
        ? JavaText.block(text)
        : JavaText.block(template.toString()) + ",\n" + String.join(", ", values);
  }
}
