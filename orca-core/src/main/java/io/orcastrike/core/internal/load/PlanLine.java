package io.orcastrike.core.internal.load;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A part of a plan on which a leader and its drones must agree.
 *
 * <p>Immutable.
 *
 * @param text names the part to people; any release may reword it
 * @param values what is compared, in a form that all releases keep
 */
public record PlanLine(String text, String values) {
  /**
   * Creates a line.
   *
   * @param values strings, numbers, booleans, constants, durations, and lists or optionals of these
   */
  public static PlanLine of(String text, Object... values) {
    return new PlanLine(text, encode(List.of(values)));
  }

  /** Accepts none of Orca's objects, since their {@code toString} is wording. */
  private static String encode(Object value) {
    return switch (value) {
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
}
