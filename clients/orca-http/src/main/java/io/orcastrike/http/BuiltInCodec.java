package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.json.ObjectMapping;
import org.jspecify.annotations.Nullable;

/** Loads the built-in mapper on first use, since many tests never need it. */
final class BuiltInCodec implements JsonCodec {
  private volatile @Nullable ObjectMapping mapping;

  @Override
  public String write(Object value) {
    return new String(mapping().write(value), UTF_8);
  }

  @Override
  public <T> @Nullable T read(String json, Class<T> type) {
    return mapping().read(json, type);
  }

  /** Returns what writes with a codec. The built-in one needs no detour through a string. */
  static Json.Mapper writerOf(JsonCodec codec) {
    return codec instanceof BuiltInCodec own
        ? value -> own.mapping().write(value)
        : value -> codec.write(value).getBytes(UTF_8);
  }

  ObjectMapping mapping() {
    ObjectMapping known = mapping;
    if (known == null) {
      known = new ObjectMapping(); // threads that race make one each, which does no harm
      mapping = known;
    }
    return known;
  }
}
