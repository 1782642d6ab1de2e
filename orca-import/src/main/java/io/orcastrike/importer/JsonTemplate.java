package io.orcastrike.importer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A recorded JSON body, with a placeholder for each value that varies. */
record JsonTemplate(String text, List<Scalar> scalars) {
  private static final JsonFactory JSON = new JsonFactory();

  /** A string or integer, and its position in the text. */
  record Scalar(Field field, boolean isNumber, int from, int to) {}

  /** Parses a body; empty unless it is a JSON object or array. */
  static Optional<JsonTemplate> parse(String body) {
    List<Scalar> scalars = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(body.toCharArray())) {
      if (parser.nextToken() == null || !parser.currentToken().isStructStart()) {
        return Optional.empty();
      }
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NUMBER_INT) {
          Field field = new Field(name(parser.getParsingContext()), parser.getText());
          int from = (int) parser.currentTokenLocation().getCharOffset();
          int to = (int) parser.currentLocation().getCharOffset();
          scalars.add(new Scalar(field, token.isNumeric(), from, to));
        }
      }
      return Optional.of(new JsonTemplate(body, scalars));
    } catch (IOException e) {
      return Optional.empty();
    }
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

  /** Returns the arguments of {@code json(…)}, given the code for each value. */
  String arguments(Function<Field, String> codeOf, Variables variables) {
    StringBuilder template = new StringBuilder();
    List<String> values = new ArrayList<>();
    int from = 0;
    for (Scalar each : scalars) {
      String code = codeOf.apply(each.field());
      if (!code.equals(JavaText.quoted(each.field().value()))) {
        template.append(text.substring(from, each.from()).replace("%", "%%")).append("%s");
        values.add(each.isNumber() ? "Long.valueOf(%s)".formatted(variables.asString(code)) : code);
        from = each.to();
      }
    }
    template.append(text.substring(from).replace("%", "%%"));
    return values.isEmpty()
        ? JavaText.block(text)
        : JavaText.block(template.toString()) + ",\n" + String.join(", ", values);
  }
}
