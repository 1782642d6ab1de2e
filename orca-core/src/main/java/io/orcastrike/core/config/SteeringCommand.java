package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.text.TextClipper;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A command that changes the load during a run.
 *
 * <p>Immutable.
 */
@Experimental
public sealed interface SteeringCommand {
  /** The lowest factor of a rate. */
  double MIN_FACTOR = 0.01;

  /** The highest factor of a rate. */
  double MAX_FACTOR = 100;

  /**
   * Scales every arrival rate.
   *
   * @param factor of the plan's own rate: 1 is as planned
   */
  @Experimental
  record Rate(double factor) implements SteeringCommand {
    /** Checks the factor. */
    public Rate {
      if (!(factor >= MIN_FACTOR && factor <= MAX_FACTOR)) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "rate factor must be between %s and %.0f, was %s",
                MIN_FACTOR,
                MAX_FACTOR,
                factor));
      }
    }
  }

  /** Starts no more iterations. Running ones may finish within the grace period. */
  @Experimental
  record Stop() implements SteeringCommand {}

  /** Starts no more iterations and interrupts running ones. */
  @Experimental
  record Abort() implements SteeringCommand {}

  /**
   * Parses a command: {@code rate 1.5}, {@code stop} or {@code abort}.
   *
   * @throws IllegalArgumentException if the text is not a valid command
   */
  static SteeringCommand parse(String text) {
    String[] words = text.strip().split("\\s+", 3);
    if (words.length == 2 && words[0].equals("rate")) {
      return new Rate(factor(words[1]));
    }
    SteeringCommand command = words.length == 1 ? named(words[0]) : null;
    if (command == null) {
      throw new IllegalArgumentException(
          "unknown command \"%s\"; expected rate FACTOR, stop or abort"
              .formatted(TextClipper.clip(text, 40)));
    }
    return command;
  }

  private static @Nullable SteeringCommand named(String word) {
    return switch (word) {
      case "stop" -> new Stop();
      case "abort" -> new Abort();
      default -> null;
    };
  }

  private static double factor(String text) {
    try {
      return Double.parseDouble(text.startsWith("x") ? text.substring(1) : text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "rate factor must be a number such as 1.5, was \"%s\"".formatted(text), e);
    }
  }

  /** Returns the command as {@link #parse} reads it. */
  default String text() {
    return switch (this) {
      case Rate rate -> "rate " + rate.factor();
      case Stop stop -> "stop";
      case Abort abort -> "abort";
    };
  }
}
