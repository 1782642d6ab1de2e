package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Row;
import io.orcastrike.api.Secret;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.shaded.jackson.core.JsonFactory;
import io.orcastrike.shaded.jackson.core.JsonFactoryBuilder;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonToken;
import io.orcastrike.shaded.jackson.core.StreamReadFeature;
import io.orcastrike.shaded.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON as a token stream, without loading a mapper. */
public final class Json {
  /** Few threads read or write JSON at the same moment, since that never blocks. */
  static final int POOLED_BUFFERS = 32;

  static final JsonFactory FACTORY =
      pooled().enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER).build();

  private Json() {}

  /** By default, Jackson keeps buffers for each thread, and so for each user who pauses. */
  static JsonFactoryBuilder pooled() {
    return new JsonFactoryBuilder().recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFERS));
  }

  /** Writes what is not a map, a collection, a string, a number or a boolean. */
  @FunctionalInterface
  public interface Mapper {
    /** Returns an object as JSON in UTF-8. */
    byte[] write(Object value) throws IOException;
  }

  /**
   * Tells whether a condition could not read a message because it is not JSON, like a heartbeat. A
   * failure with a status is about a response that the condition has read, and not about the
   * message.
   */
  public static boolean isNonJsonMessage(ResponseDetails failure, byte[] message) {
    return failure.status() == 0 && !isValid(message);
  }

  /** Tells whether a text is exactly one JSON value. */
  static boolean isValid(byte[] text) {
    try {
      new JsonDocument(text).json("");
      return true;
    } catch (JsonException _) {
      return false;
    }
  }

  /** Passes on each string value of a text, unescaped, as far as the text is JSON. */
  public static void forEachString(byte[] json, Consumer<String> action) {
    try (JsonParser in = FACTORY.createParser(json)) {
      while (in.nextToken() != null) {
        if (in.hasToken(JsonToken.VALUE_STRING)) {
          action.accept(in.getText());
        }
      }
    } catch (IOException _) {
      // A test may send invalid JSON on purpose.
    }
  }

  /** Compares two JSON values, whatever the order of properties and the notation of numbers. */
  public static boolean isEqual(String one, byte[] other) {
    try (JsonParser first = FACTORY.createParser(one);
        JsonParser second = FACTORY.createParser(other)) {
      return value(first, first.nextToken()).equals(value(second, second.nextToken()));
    } catch (IOException | NumberFormatException | ArithmeticException _) {
      return false; // such as an exponent that is out of range
    }
  }

  /** The parser limits the depth. */
  private static Object value(JsonParser in, JsonToken token) throws IOException {
    return switch (token) {
      case START_OBJECT -> {
        Map<String, Object> properties = new HashMap<>();
        while (!in.nextValue().isStructEnd()) {
          properties.put(in.currentName(), value(in, in.currentToken()));
        }
        yield properties;
      }
      case START_ARRAY -> {
        List<Object> elements = new ArrayList<>();
        while (!in.nextValue().isStructEnd()) {
          elements.add(value(in, in.currentToken()));
        }
        yield elements;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDecimalValue().stripTrailingZeros();
      case VALUE_STRING -> in.getText();
      default -> token;
    };
  }

  /**
   * Returns a value as JSON in UTF-8.
   *
   * @throws IllegalArgumentException if a part of it cannot be written, naming its place
   */
  public static byte[] of(@Nullable Object value, Mapper mapper) {
    if (value != null && !isOfJdk(value) && !(value instanceof Secret || value instanceof Row)) {
      return mapped(value, "", mapper);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    try (JsonGenerator to = FACTORY.createGenerator(bytes)) {
      write(to, value, "", mapper);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write JSON", e);
    }
    return bytes.toByteArray();
  }

  private static void write(JsonGenerator to, @Nullable Object value, String place, Mapper mapper)
      throws IOException {
    switch (value) {
      case null -> to.writeNull();
      case CharSequence text when isOfJdk(text) -> to.writeString(text.toString());
      case Secret secret -> to.writeString(secret.reveal());
      case Row row -> writeRow(to, row);
      case Boolean truth -> to.writeBoolean(truth);
      case Number number when isOfJdk(number) -> writeNumber(to, number, place);
      case Map<?, ?> map when isOfJdk(map) && hasStringKeys(map) -> {
        to.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          to.writeFieldName((String) entry.getKey());
          write(to, entry.getValue(), place + "/" + entry.getKey(), mapper);
        }
        to.writeEndObject();
      }
      case Collection<?> list when isOfJdk(list) -> {
        to.writeStartArray();
        int index = 0;
        for (Object each : list) {
          write(to, each, place + "/" + index++, mapper);
        }
        to.writeEndArray();
      }
      default -> to.writeRawValue(new String(mapped(value, place, mapper), UTF_8));
    }
  }

  static void writeRow(JsonGenerator to, Row row) throws IOException {
    to.writeStartObject();
    for (Map.Entry<String, String> field : row.fields().entrySet()) {
      to.writeFieldName(field.getKey());
      if (row.isJson(field.getKey())) {
        to.writeRawValue(field.getValue());
      } else {
        to.writeString(field.getValue());
      }
    }
    to.writeEndObject();
  }

  /** Any other class may have annotations, which only a mapper reads. */
  private static boolean isOfJdk(Object value) {
    return value.getClass().getClassLoader() == null;
  }

  private static boolean hasStringKeys(Map<?, ?> map) {
    for (Object key : map.keySet()) {
      if (!(key instanceof String)) {
        return false;
      }
    }
    return true;
  }

  private static void writeNumber(JsonGenerator to, Number number, String place)
      throws IOException {
    if (!(number instanceof BigDecimal || number instanceof BigInteger)
        && !Double.isFinite(number.doubleValue())) {
      throw new IllegalArgumentException(
          "JSON numbers must be finite, found %s (at %s)"
              .formatted(number, HeaderField.quoted(place)));
    }
    to.writeNumber(number.toString());
  }

  private static byte[] mapped(Object value, String place, Mapper mapper) {
    try {
      return mapper.write(value);
    } catch (IOException | RuntimeException e) {
      String at = place + JsonException.place(e);
      throw new IllegalArgumentException(
          "cannot write %s as JSON%s: %s"
              .formatted(
                  value.getClass().getName(),
                  at.isEmpty() ? "" : " (at %s)".formatted(HeaderField.quoted(at)),
                  JsonException.reason(e)),
          e instanceof JsonException ? null : e);
    }
  }
}
