package io.orcastrike.http.internal.encoding;

import io.orcastrike.api.Row;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.InvalidArgumentException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The text that a request sends for a value in its path, its query or a form. */
public final class ValueText {
  private ValueText() {}

  /**
   * Returns the text of one value. An optional gives its value, and a secret is revealed.
   *
   * @param place the name of the field, or the path, for messages
   * @throws InvalidArgumentException if it is null, an empty optional, a collection or a map
   * @throws UsageException if its type has no text for a server, as an array or an access token
   */
  public static String of(@Nullable Object value, String place) {
    return switch (unwrap(value)) {
      case String text -> text;
      case Secret secret -> secret.reveal();
      case null ->
          throw new InvalidArgumentException(
              value == null
                  ? refusal("null", place, "check the value first, or pass \"\" for an empty one")
                  : refusal(
                      "an empty Optional",
                      place,
                      "check isPresent() first, or give a default with orElse(...)"));
      case Collection<?> _ ->
          throw new InvalidArgumentException(
              refusal("a collection", place, "pass one element, or String.join(\",\", ...)"));
      case Map<?, ?> _ ->
          throw new InvalidArgumentException(
              refusal("a map", place, "pass one of its values, or send it with json(map)"));
      case Row _ ->
          throw new UsageException(refusal("a row", place, "pass a field, as in row.text(\"id\")"));
      case ResponseDetails _ ->
          throw new UsageException(
              refusal("a response", place, "pass a part of it, as in response.json(\"/id\")"));
      case Object other -> ownText(other, place);
    };
  }

  /** Returns the text of each element of a collection, or else of the one value, as {@link #of}. */
  public static List<String> each(@Nullable Object value, String place) {
    return unwrap(value) instanceof Collection<?> many
        ? many.stream().map(element -> of(element, place)).toList()
        : List.of(of(value, place));
  }

  /** Returns the value of an optional, or null if it is empty. Any other object stays as it is. */
  public static @Nullable Object unwrap(@Nullable Object value) {
    return switch (value) {
      case Optional<?> optional -> unwrap(optional.orElse(null));
      case OptionalInt number -> number.isPresent() ? number.getAsInt() : null;
      case OptionalLong number -> number.isPresent() ? number.getAsLong() : null;
      case OptionalDouble number -> number.isPresent() ? number.getAsDouble() : null;
      case null, default -> value;
    };
  }

  /** Rejects the texts that Java gives an object or a record without a {@code toString}. */
  private static String ownText(Object value, String place) {
    String text = value.toString();
    Class<?> type = value.getClass();
    if ((text.indexOf('@') > 0 && text.equals(Objects.toIdentityString(value)))
        || (value instanceof Record && text.startsWith(type.getSimpleName() + "["))) {
      throw new UsageException(
          refusal(
              "an object of type "
                  + (type.isAnonymousClass() ? type.getName() : type.getSimpleName()),
              place,
              "pass its value, such as order.id() or token.value(it)"));
    }
    return text;
  }

  private static String refusal(String what, String place, String remedy) {
    return "cannot send %s as text in %s; %s".formatted(what, HeaderField.quoted(place), remedy);
  }
}
