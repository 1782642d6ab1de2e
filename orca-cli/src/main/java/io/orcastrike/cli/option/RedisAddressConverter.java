package io.orcastrike.cli.option;

import io.orcastrike.redis.RedisAddress;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a Redis address. The result never shows a password. */
final class RedisAddressConverter implements ITypeConverter<RedisAddress> {
  @Override
  public RedisAddress convert(String text) {
    try {
      return RedisAddress.of(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}
