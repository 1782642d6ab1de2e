package io.orcastrike.http;

import io.orcastrike.http.internal.json.ObjectMapping;
import org.jspecify.annotations.Nullable;

/** Loads the built-in mapper on first use, since many tests never need it. */
final class BuiltInCodec implements JsonCodec {
  private volatile @Nullable ObjectMapping mapping;

  @Override
  public String write(Object value) {
    return mapping().write(value);
  }

  @Override
  public <T> @Nullable T read(String json, Class<T> type) {
    return mapping().read(json, type);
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
