package io.orcastrike.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter.Inclusion;
import io.orcastrike.api.Secret;
import io.orcastrike.http.internal.encoding.HeaderField;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON as a token stream, without building a tree. */
final class Json {
  private static final JsonFactory FACTORY = new JsonFactory();

  private Json() {}

  /**
   * Returns the value at a pointer (RFC 6901), or null if it is missing or null. Strings are
   * returned unquoted, anything else as JSON.
   *
   * @throws IllegalArgumentException if the pointer is invalid
   * @throws InvalidJsonException if the body is malformed before or within the value
   */
  static @Nullable String at(byte[] body, String pointer) {
    JsonPointer place = pointer(pointer);
    if (body.length == 0) {
      throw new InvalidJsonException("it is empty");
    }
    try (JsonParser all = FACTORY.createParser(body);
        JsonParser found = place.matches() ? all : only(all, place)) {
      JsonToken token = found.nextToken();
      return token == null || token == JsonToken.VALUE_NULL ? null : text(found, token);
    } catch (JsonProcessingException e) {
      String where =
          e.getLocation() == null
              ? ""
              : " at line %s, column %s"
                  .formatted(e.getLocation().getLineNr(), e.getLocation().getColumnNr());
      throw new InvalidJsonException(e.getOriginalMessage() + where);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read JSON", e);
    }
  }

  private static JsonPointer pointer(String text) {
    try {
      return JsonPointer.compile(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "JSON pointer must be empty or start with /, was " + HeaderField.quoted(text), e);
    }
  }

  private static JsonParser only(JsonParser all, JsonPointer place) {
    return new FilteringParserDelegate(
        all, new JsonPointerBasedFilter(place), Inclusion.ONLY_INCLUDE_ALL, false);
  }

  private static String text(JsonParser found, JsonToken token) throws IOException {
    if (!token.isStructStart()) {
      return found.getText();
    }
    StringWriter text = new StringWriter();
    try (JsonGenerator copy = FACTORY.createGenerator(text)) {
      int depth = 0;
      for (JsonToken next = token; next != null; next = depth == 0 ? null : found.nextToken()) {
        depth += next.isStructStart() ? 1 : next.isStructEnd() ? -1 : 0;
        if (next.isNumeric()) {
          copy.writeNumber(found.getText()); // verbatim: 1.10 is not 1.1
        } else {
          copy.copyCurrentEvent(found);
        }
      }
    }
    return text.toString();
  }

  /**
   * Returns JSON of maps, lists, strings, numbers, booleans and null.
   *
   * @throws IllegalArgumentException if it is made of anything else
   */
  static byte[] of(@Nullable Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    try (JsonGenerator to = FACTORY.createGenerator(bytes)) {
      write(to, value, "");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write JSON", e);
    }
    return bytes.toByteArray();
  }

  private static void write(JsonGenerator to, @Nullable Object value, String place)
      throws IOException {
    switch (value) {
      case null -> to.writeNull();
      case CharSequence text -> to.writeString(text.toString());
      case Secret secret -> to.writeString(secret.reveal());
      case Boolean truth -> to.writeBoolean(truth);
      case Number number -> writeNumber(to, number, place);
      case Map<?, ?> map -> {
        to.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          to.writeFieldName(String.valueOf(entry.getKey()));
          write(to, entry.getValue(), place + "/" + entry.getKey());
        }
        to.writeEndObject();
      }
      case Iterable<?> list -> {
        to.writeStartArray();
        int index = 0;
        for (Object each : list) {
          write(to, each, place + "/" + index++);
        }
        to.writeEndArray();
      }
      default -> throw notJson(value, place);
    }
  }

  private static void writeNumber(JsonGenerator to, Number number, String place)
      throws IOException {
    switch (number) {
      case Integer i -> to.writeNumber(i);
      case Long l -> to.writeNumber(l);
      case Short s -> to.writeNumber(s);
      case Byte b -> to.writeNumber(b);
      case BigInteger big -> to.writeNumber(big);
      case BigDecimal big -> to.writeNumber(big);
      case Double d when Double.isFinite(d) -> to.writeNumber(d);
      case Float f when Float.isFinite(f) -> to.writeNumber(f);
      default -> throw notJson(number, place);
    }
  }

  private static IllegalArgumentException notJson(Object value, String place) {
    return new IllegalArgumentException(
        "JSON values must be maps, lists, strings, finite numbers, booleans or null, found %s (at %s)"
            .formatted(
                value instanceof Number ? value : value.getClass().getName(),
                HeaderField.quoted(place)));
  }
}
