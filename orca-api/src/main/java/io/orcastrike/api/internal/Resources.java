package io.orcastrike.api.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the text files in Orca's jars. */
public final class Resources {
  private Resources() {}

  /** Returns a resource as UTF-8. The caller opens it, since a module hides it from others. */
  public static String text(String name, Function<String, @Nullable InputStream> open) {
    try (InputStream in = open.apply(name)) {
      if (in == null) {
        throw new IllegalStateException("missing resource: " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name, e);
    }
  }
}
