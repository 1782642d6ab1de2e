package io.orcastrike.core.internal.load;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of a plan on which a leader and its drones must agree.
 *
 * <p>Immutable.
 *
 * @param text names the part to people; any release may reword it
 * @param values what is compared, in a form that changes only with the protocol's version
 */
public record PlanLine(String text, String values) {
  /**
   * Creates a line.
   *
   * @param values strings, numbers, booleans, constants, durations, and lists, optionals or records
   *     of these
   */
  public static PlanLine of(String text, Object... values) {
    return new PlanLine(text, encode(List.of(values)));
  }

  /** Calls no {@code toString} of Orca's objects, since that is wording. */
  private static String encode(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case Record record ->
          encode(
              Stream.of(record.getClass().getRecordComponents())
                  .map(it -> read(it, record))
                  .toList());
      case String string -> string.length() + ":" + string;
      case Number number -> number.toString();
      case Boolean flag -> flag.toString();
      case Enum<?> constant -> constant.name();
      case Duration duration -> duration.toString();
      case Optional<?> optional -> encode(optional.stream().toList());
      case List<?> list -> list.stream().map(PlanLine::encode).collect(joining(",", "[", "]"));
      default -> throw new IllegalArgumentException("not a plain value: " + value.getClass());
    };
  }

  private static @Nullable Object read(RecordComponent component, Record record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + component, e);
    }
  }
}
