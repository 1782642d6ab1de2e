package io.orcastrike.cli.option;

import java.util.function.Consumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Rejects an invalid value, which may hold a password, before anything can print it. */
abstract class CheckedText implements ITypeConverter<String> {
  private final Consumer<String> check;

  CheckedText(Consumer<String> check) {
    this.check = check;
  }

  @Override
  public final String convert(String text) {
    try {
      check.accept(text);
      return text;
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}
