package io.orcastrike.cli.option;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.result.internal.wording.Commands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes options back as a command line: to repeat a run, or to start it elsewhere. Addresses lose
 * their credentials and queries.
 */
final class Flags {
  private Flags() {}

  /**
   * Returns {@link #words} for display: quoted for a shell, each after a blank, and without the
   * passwords in parameters.
   */
  static <T> String of(T options, T defaults, String... except) {
    return words(options, defaults, except).stream()
        .map(word -> " " + Commands.quote(SecretNames.maskedArgument(word)))
        .collect(joining());
  }

  /** Returns the arguments for each field with {@code @Option} that differs from its default. */
  static <T> List<String> words(T options, T defaults, String... except) {
    CommandSpec usual = CommandSpec.forAnnotatedObject(defaults);
    List<String> words = new ArrayList<>();
    for (OptionSpec option : CommandSpec.forAnnotatedObject(options).options()) {
      String name = option.longestName();
      Object value = option.getValue();
      if (value == null
          || value.equals(usual.findOption(name).getValue())
          || List.of(except).contains(name)) {
        continue;
      }
      switch (value) {
        case Boolean isSet -> words.add(isSet ? name : name + "=false");
        case Map<?, ?> map ->
            map.forEach((key, each) -> words.addAll(List.of(name, key + "=" + text(option, each))));
        case List<?> list -> list.forEach(each -> words.addAll(List.of(name, text(option, each))));
        default -> words.addAll(List.of(name, text(option, value)));
      }
    }
    return words;
  }

  /** Returns an option's value for display: an address without what may be a credential. */
  static String shown(OptionSpec option, Object value) {
    return value instanceof String text && option.paramLabel().endsWith("URL")
        ? Addresses.shown(text)
        : value.toString();
  }

  private static String text(OptionSpec option, Object value) {
    boolean isPercent = Stream.of(option.converters()).anyMatch(PercentConverter.class::isInstance);
    return switch (value) {
      case Duration time -> Formats.argument(time);
      case LossPolicy policy -> LossPolicyConverter.text(policy);
      case Double share when isPercent -> PercentConverter.text(share);
      case Double number -> Formats.exact(number);
      default -> shown(option, value);
    };
  }
}
