package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.BodyReadings;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.json.JsonDocument;
import io.orcastrike.http.internal.json.JsonException;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A text that can be read as JSON: the body of a response, an event or a message.
 *
 * <p>Safe for use by many threads. Only Orca extends this class, and methods may be added to it.
 */
public abstract class JsonText {
  private static final int MAX_SHOWN = 300;

  /** How much is masked. It is more than is shown, since masking shortens it. */
  private static final int MAX_MASKED = 10 * MAX_SHOWN;

  final JsonCodec codec;
  final BodyReadings readings;
  private final @Nullable ClientIteration iteration;
  private final UnaryOperator<String> mask;

  /** Creates a text whose objects the given codec reads. */
  @Experimental
  protected JsonText(JsonCodec codec) {
    this(codec, UnaryOperator.identity());
  }

  /** Creates a text that errors quote through the given mask for tokens. */
  @Experimental
  protected JsonText(JsonCodec codec, UnaryOperator<String> mask) {
    this(codec, mask, new BodyReadings(), null);
  }

  /** Creates a text that shares its readings with other objects for the same body. */
  JsonText(
      JsonCodec codec,
      UnaryOperator<String> mask,
      BodyReadings readings,
      @Nullable ClientIteration iteration) {
    this.codec = codec;
    this.mask = mask;
    this.readings = readings;
    this.iteration = iteration;
  }

  /** Returns the text. */
  public abstract String text();

  /** Returns the pointer to follow for the one given. A text with a schema may reject it. */
  @Experimental
  protected String resolve(String pointer) {
    return pointer;
  }

  /** Returns words that quote this text, for an error, or the substitute if the text is secret. */
  String quoteOr(String quote, String substitute) {
    return mask.apply(quote);
  }

  /** Returns the error for a text that is not the JSON that was asked for. */
  InvalidJsonException invalid(String reason) {
    String message = "%s; message: %s".formatted(reason, start(""));
    return new InvalidJsonException(message, 0, () -> mask.apply(text()));
  }

  /** Cuts between values or words, since a secret that is cut in half would not be masked. */
  final String start(String substitute) {
    String text = text();
    String shown = quoteOr(text.substring(0, Math.min(text.length(), MAX_MASKED)), substitute);
    if (shown.length() > MAX_SHOWN) {
      String cut = shown.substring(0, MAX_SHOWN);
      String whole = cut.replaceFirst("[^\"<>\n]*\\z", "");
      shown = (whole.isEmpty() ? cut.replaceFirst("\\S*\\z", "") : whole) + "…";
    }
    return shown.isBlank() ? "(empty)" : shown.strip().replaceAll("\\R\\s*", " ");
  }

  byte[] utf8() {
    return text().getBytes(UTF_8);
  }

  /** Notes a value that the test receives, and could join to a string, and returns it. */
  final Optional<String> give(Optional<String> value) {
    if (iteration != null) {
      iteration.gave(value);
    }
    return value;
  }

  /** Tells whether a look-up fails if the text is invalid anywhere, even after its value. */
  boolean readsWholeText() {
    return false;
  }

  /**
   * Returns the value at a JSON pointer such as {@code /items/0/price}, or empty if it is missing
   * or null. Strings are returned unquoted, anything else as JSON. In place of an index, {@code *}
   * stands for every element, and the values found are returned as one array.
   *
   * <p>Reading stops at the value, so the rest of the text is not checked. If the value is
   * required, use {@link #json(String, Class)}, whose error shows the path and the text.
   *
   * @throws InvalidJsonException if the text is not JSON up to the end of the value
   */
  public final Optional<String> json(String pointer) {
    return give(lookUp(json -> Optional.ofNullable(json.text(resolve(pointer)))));
  }

  /**
   * Returns the text as an object, such as a record. Properties that the type lacks are ignored,
   * and Jackson's annotations apply.
   *
   * @throws InvalidJsonException if the text is not JSON, has anything after its value, is null or
   *     does not fit the type
   */
  public final <T> T json(Class<T> type) {
    return json("", type);
  }

  /**
   * Returns the value at a JSON pointer as an object, as in {@code json("/id", UUID.class)}.
   * Reading stops at the value, so the rest of the text is not checked.
   *
   * @throws InvalidJsonException if the text is not JSON, or the value is missing, is null or does
   *     not fit the type
   */
  public final <T> T json(String pointer, Class<T> type) {
    T value =
        codec instanceof BuiltInCodec builtIn
            ? lookUp(json -> json).object(resolve(pointer), type, builtIn.mapping())
            : null;
    return value == null ? readFromCopy(pointer, type) : value;
  }

  /** Gives the codec the text of the value, and explains what is wrong with it. */
  private <T> T readFromCopy(String pointer, Class<T> type) {
    String json = rawJson(pointer).orElseThrow(() -> noJsonAt(pointer));
    T value;
    try {
      value = codec.read(json, type);
    } catch (IOException | RuntimeException e) {
      String place = pointer + JsonException.place(e);
      throw invalid(
          "cannot read JSON as %s%s%s"
              .formatted(
                  type.getSimpleName(),
                  place.isEmpty() ? "" : " at " + HeaderField.quoted(place),
                  Tokens.isName(place) ? "" : quoteOr(": " + JsonException.reason(e), "")));
    }
    if (value == null) {
      throw noJsonAt(pointer);
    }
    return value;
  }

  /** Returns a text that is a JSON array as an unmodifiable list; see {@link #json(Class)}. */
  public final <T> List<T> jsonList(Class<T> elementType) {
    return jsonList("", elementType);
  }

  /**
   * Returns the array at a JSON pointer as an unmodifiable list; see {@link #json(String, Class)}.
   * With {@code *} in place of an index, returns the value of every element; it is an error if one
   * has none, or null.
   */
  @SuppressWarnings("unchecked") // Class.cast rejects boxed values for int.class
  public final <T> List<T> jsonList(String pointer, Class<T> elementType) {
    Object array = json(pointer, elementType.arrayType());
    return IntStream.range(0, Array.getLength(array))
        .mapToObj(i -> (T) Array.get(array, i))
        .toList();
  }

  /** Returns the value at a pointer as JSON, even if it is a string. */
  final Optional<String> rawJson(String pointer) {
    return lookUp(json -> Optional.ofNullable(json.json(resolve(pointer))));
  }

  /** Tells whether there is a value other than null at a pointer, without reading it. */
  final boolean hasJson(String pointer) {
    return lookUp(json -> json.has(resolve(pointer)));
  }

  private <T> T lookUp(Function<JsonDocument, T> search) {
    try {
      JsonDocument document = readings.of(JsonDocument.class, () -> new JsonDocument(utf8()));
      if (readsWholeText()) {
        document.requireValid();
      }
      return search.apply(document);
    } catch (JsonException e) {
      throw invalid(quoteOr(JsonException.reason(e), "cannot read JSON"));
    }
  }

  private InvalidJsonException noJsonAt(String pointer) {
    return invalid("no JSON value at " + HeaderField.quoted(pointer));
  }
}
