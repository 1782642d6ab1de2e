package io.orcastrike.http.internal.json;

import io.orcastrike.api.Row;
import io.orcastrike.api.Secret;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.core.json.JsonWriteFeature;
import io.orcastrike.shaded.jackson.databind.BeanDescription;
import io.orcastrike.shaded.jackson.databind.DeserializationFeature;
import io.orcastrike.shaded.jackson.databind.JavaType;
import io.orcastrike.shaded.jackson.databind.JsonMappingException;
import io.orcastrike.shaded.jackson.databind.JsonSerializer;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
import io.orcastrike.shaded.jackson.databind.ObjectReader;
import io.orcastrike.shaded.jackson.databind.SerializationConfig;
import io.orcastrike.shaded.jackson.databind.SerializationFeature;
import io.orcastrike.shaded.jackson.databind.SerializerProvider;
import io.orcastrike.shaded.jackson.databind.cfg.CoercionAction;
import io.orcastrike.shaded.jackson.databind.cfg.CoercionInputShape;
import io.orcastrike.shaded.jackson.databind.cfg.MutableCoercionConfig;
import io.orcastrike.shaded.jackson.databind.json.JsonMapper;
import io.orcastrike.shaded.jackson.databind.module.SimpleModule;
import io.orcastrike.shaded.jackson.databind.ser.BeanSerializerModifier;
import io.orcastrike.shaded.jackson.databind.ser.std.StdKeySerializers;
import io.orcastrike.shaded.jackson.databind.type.LogicalType;
import io.orcastrike.shaded.jackson.databind.type.TypeFactory;
import io.orcastrike.shaded.jackson.databind.util.LRUMap;
import io.orcastrike.shaded.jackson.databind.util.LookupCache;
import io.orcastrike.shaded.jackson.datatype.jdk8.Jdk8Module;
import io.orcastrike.shaded.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A mapper of Orca's private Jackson.
 *
 * <p>Safe for use by many threads.
 */
final class PrivateJackson implements Jackson {
  private final ObjectMapper mapper =
      JsonMapper.builder(
              Json.pooled().enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8).build())
          .typeFactory(TypeFactory.defaultInstance().withCache(typeCache()))
          .annotationIntrospector(new TestAnnotations())
          .addModule(new JavaTimeModule())
          .addModule(new Jdk8Module())
          .addModule(
              new SimpleModule()
                  .addSerializer(Secret.class, new SecretSerializer())
                  .addSerializer(Row.class, new RowSerializer())
                  .setSerializerModifier(new KeyCheck()))
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .withCoercionConfig(LogicalType.Integer, PrivateJackson::rejectEmptyString)
          .withCoercionConfig(LogicalType.Float, PrivateJackson::rejectEmptyString)
          .withCoercionConfig(LogicalType.Boolean, PrivateJackson::rejectEmptyString)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private final Map<Class<?>, ObjectReader> ofWhole = new ConcurrentHashMap<>();
  private final Map<Class<?>, ObjectReader> ofPart = new ConcurrentHashMap<>();

  private static void rejectEmptyString(MutableCoercionConfig config) {
    config.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail);
  }

  private static LookupCache<Object, JavaType> typeCache() {
    return new LRUMap<>(16, TypeFactory.DEFAULT_MAX_CACHE_SIZE);
  }

  @Override
  public Optional<String> objection(Class<?> type) {
    return TestAnnotations.objection(type);
  }

  @Override
  public byte[] write(Object value) {
    try {
      return mapper.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw failed(e);
    }
  }

  @Override
  public <T> @Nullable T read(Source json, Class<T> type) {
    ObjectReader reader =
        json.isWhole()
            ? ofWhole.computeIfAbsent(
                type, _ -> readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS))
            : ofPart.computeIfAbsent(type, this::readerFor);
    try {
      return reader.readValue(json.bytes(), json.from(), json.length());
    } catch (JsonProcessingException e) {
      throw failed(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For an object, the feature on primitives would reject missing properties too. */
  private ObjectReader readerFor(Class<?> type) {
    return (type.isArray() ? type.componentType() : type).isPrimitive()
        ? mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        : mapper.readerFor(type);
  }

  private static JsonException failed(JsonProcessingException e) {
    Jackson.rethrowOwnCause(e);
    StringBuilder place = new StringBuilder();
    if (e instanceof JsonMappingException mapping) {
      for (JsonMappingException.Reference step : mapping.getPath()) {
        place
            .append('/')
            .append(step.getFieldName() == null ? step.getIndex() : step.getFieldName());
      }
    }
    return new JsonException(place.toString(), e.getOriginalMessage());
  }

  /** Rejects map keys whose {@code toString()} would be sent, which may show ignored fields. */
  private static final class KeyCheck extends BeanSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public JsonSerializer<?> modifyKeySerializer(
        SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> found) {
      if (!(found instanceof StdKeySerializers.Default standard)) {
        return found;
      }
      return new JsonSerializer<Object>() {
        @Override
        public void serialize(Object key, JsonGenerator to, SerializerProvider provider)
            throws IOException {
          if (!Classes.isPlainKey(key.getClass())) {
            throw JsonException.ofKey(key);
          }
          standard.serialize(key, to, provider);
        }
      };
    }
  }

  private static final class RowSerializer extends JsonSerializer<Row> {
    @Override
    public void serialize(Row row, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      Json.writeRow(to, row);
    }
  }

  private static final class SecretSerializer extends JsonSerializer<Secret> {
    @Override
    public void serialize(Secret secret, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      to.writeString(secret.reveal());
    }
  }
}
