package io.orcastrike.report.internal.file;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneResultData;
import io.orcastrike.result.internal.IntervalData;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.shaded.jackson.annotation.JsonAutoDetect.Visibility;
import io.orcastrike.shaded.jackson.annotation.JsonProperty;
import io.orcastrike.shaded.jackson.annotation.JsonProperty.Access;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.JsonTypeInfo;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import io.orcastrike.shaded.jackson.annotation.PropertyAccessor;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.core.StreamReadFeature;
import io.orcastrike.shaded.jackson.core.json.JsonWriteFeature;
import io.orcastrike.shaded.jackson.databind.BeanProperty;
import io.orcastrike.shaded.jackson.databind.DeserializationContext;
import io.orcastrike.shaded.jackson.databind.DeserializationFeature;
import io.orcastrike.shaded.jackson.databind.JavaType;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.JsonSerializer;
import io.orcastrike.shaded.jackson.databind.PropertyNamingStrategy;
import io.orcastrike.shaded.jackson.databind.SerializationFeature;
import io.orcastrike.shaded.jackson.databind.SerializerProvider;
import io.orcastrike.shaded.jackson.databind.cfg.MapperConfig;
import io.orcastrike.shaded.jackson.databind.cfg.MutableConfigOverride;
import io.orcastrike.shaded.jackson.databind.deser.std.StdDeserializer;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedField;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedMember;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedParameter;
import io.orcastrike.shaded.jackson.databind.json.JsonMapper;
import io.orcastrike.shaded.jackson.databind.jsontype.NamedType;
import io.orcastrike.shaded.jackson.databind.module.SimpleModule;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import io.orcastrike.shaded.jackson.databind.ser.ContextualSerializer;
import io.orcastrike.shaded.jackson.databind.ser.std.StdSerializer;
import io.orcastrike.shaded.jackson.datatype.jdk8.Jdk8Module;
import io.orcastrike.shaded.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a report as JSON, and reads them. A key is the name of the record's
 * component, with its unit: a duration is in seconds, and a distribution of times is in
 * milliseconds.
 *
 * <p>A list, a map or an optional value that is missing from a file is read as empty, so results
 * can gain components of these types. Any other missing component is an error.
 *
 * <p>Safe for use by many threads.
 */
public final class ReportMapper {
  public static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(new JavaTimeModule())
          .addModule(
              new SimpleModule()
                  .addSerializer(new DistributionSerializer(true, true))
                  .addSerializer(new CustomValuesSerializer())
                  .addDeserializer(CustomValuesData.class, new CustomValuesDeserializer())
                  .addDeserializer(Distribution.class, new DistributionDeserializer())
                  .addKeySerializer(String.class, new KeySerializer()))
          .addModule(resultRecords())
          .propertyNamingStrategy(new NamesWithUnits())
          .visibility(PropertyAccessor.ALL, Visibility.NONE)
          .visibility(PropertyAccessor.FIELD, Visibility.ANY)
          .visibility(PropertyAccessor.CREATOR, Visibility.ANY)
          .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .withConfigOverride(List.class, ReportMapper::mayBeMissing)
          .withConfigOverride(Map.class, ReportMapper::mayBeMissing)
          .withConfigOverride(Optional.class, ReportMapper::mayBeMissing)
          .withConfigOverride(OptionalDouble.class, ReportMapper::mayBeMissing)
          .withConfigOverride(OptionalInt.class, ReportMapper::mayBeMissing)
          .withConfigOverride(OptionalLong.class, ReportMapper::mayBeMissing)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .enable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** The components whose keys do not follow from their names and units. */
  private static final Map<Class<?>, Map<String, String>> KEYS =
      Map.of(
          RunReportData.class, Map.of("iterationTotals", "totals", "workloadTotals", "workloads"),
          DroneResultData.class, Map.of("iterationTotals", "totals"),
          RatesData.class,
              Map.of(
                  "plannedPerSecond",
                  "planned",
                  "startedPerSecond",
                  "started",
                  "warmUpEnd",
                  "warmUpEnd"),
          IntervalData.class,
              Map.of(
                  "dueIterations", "due",
                  "startedIterations", "started",
                  "succeededIterations", "succeeded",
                  "failedIterations", "failed",
                  "droppedIterations", "dropped"));

  private static final Pattern HALF_A_PAIR = Pattern.compile("\\p{Cs}");

  private ReportMapper() {}

  private static SimpleModule resultRecords() {
    SimpleModule records = new SimpleModule();
    ResultRecords.forEach(records::addAbstractTypeMapping);
    addOnlyRecord(records, Comparison.class);
    addOnlyRecord(records, Comparison.Change.class);
    addOnlyRecord(records, Comparison.CostChange.class);
    addOnlyRecord(records, Comparison.StatementChange.class);
    records.setMixInAnnotation(Deliveries.class, StoredDeliveries.class);
    StoredWarnings.addTo(records);
    for (Class<?> sealed : List.of(Fault.class, Remark.class)) {
      records.setMixInAnnotation(sealed, ByKind.class);
      kinds(sealed)
          .forEach(kind -> records.registerSubtypes(new NamedType(kind, kind.getSimpleName())));
    }
    return records;
  }

  private static <T> void addOnlyRecord(SimpleModule records, Class<T> sealed) {
    records.addAbstractTypeMapping(sealed, sealed.getPermittedSubclasses()[0].asSubclass(sealed));
  }

  /** The key {@code kind} has the name of the record. */
  @JsonTypeInfo(
      use = JsonTypeInfo.Id.NAME,
      include = JsonTypeInfo.As.EXISTING_PROPERTY,
      property = "kind")
  interface ByKind {
    @JsonProperty
    String kind();
  }

  /**
   * Keeps {@code isResultUnsaved} out of a file, and reads it as false: only a run that is ending
   * needs it. Jackson matches these components with those of {@link Deliveries}. Its {@code
   * WRITE_ONLY} means "never serialized".
   */
  record StoredDeliveries(
      List<Delivery> sinks,
      List<String> failures,
      List<String> warnings,
      @JsonProperty(access = Access.WRITE_ONLY) @JsonSetter(nulls = Nulls.AS_EMPTY)
          boolean isResultUnsaved) {}

  /** What a result has beside the components of its report. */
  public record BesideReport(
      String schema, Deliveries deliveries, Optional<BaselineResult> baseline) {}

  /** Returns the records of a sealed interface. */
  public static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ReportMapper::kinds)
        : Stream.of(type);
  }

  private static void mayBeMissing(MutableConfigOverride type) {
    type.setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL));
  }

  /** Begins a document with the version of its schema. */
  public static ObjectNode document(String schema) {
    return JSON.createObjectNode().put("schema", schema);
  }

  /** Returns a record as a tree. */
  public static JsonNode tree(Object record) {
    return JSON.valueToTree(record);
  }

  /** Returns the text of a document, with a line break at its end; every character is ASCII. */
  public static String text(JsonNode document) {
    try {
      // The same string to a parser, but no command to a CI server that reads it in a log.
      return JSON.writeValueAsString(document).replace("##", "#\\u0023") + "\n";
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("cannot write JSON to memory", e);
    }
  }

  /** Adds the unit to the names of durations, and of distributions of times. */
  private static final class NamesWithUnits extends PropertyNamingStrategy {
    private static final long serialVersionUID = 1L;

    @Override
    public String nameForField(MapperConfig<?> config, AnnotatedField field, String name) {
      return name(field, name);
    }

    @Override
    public String nameForConstructorParameter(
        MapperConfig<?> config, AnnotatedParameter parameter, String name) {
      return name(parameter, name);
    }

    private static String name(AnnotatedMember member, String name) {
      JavaType declared = member.getType();
      Class<?> type =
          (declared.isReferenceType() ? declared.getContentType() : declared).getRawClass();
      if (type == Distribution.class) {
        return name.replace("Micros", "") + "Ms";
      }
      return KEYS.getOrDefault(member.getDeclaringClass(), Map.of())
          .getOrDefault(name, type == Duration.class ? name + "Seconds" : name);
    }
  }

  /** Replaces unpaired surrogates in keys with question marks, since parsers reject them. */
  private static final class KeySerializer extends StdSerializer<String> {
    private static final long serialVersionUID = 1L;

    KeySerializer() {
      super(String.class);
    }

    @Override
    public void serialize(String key, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeFieldName(HALF_A_PAIR.matcher(key).replaceAll("?"));
    }
  }

  /**
   * Writes figures in milliseconds, which are null without values, and the encoded histogram. Times
   * in the histogram are microseconds.
   */
  private static final class DistributionSerializer extends StdSerializer<Distribution>
      implements ContextualSerializer {
    private static final long serialVersionUID = 1L;

    private final boolean hasFigures;
    private final boolean hasHistogram;

    DistributionSerializer(boolean hasFigures, boolean hasHistogram) {
      super(Distribution.class);
      this.hasFigures = hasFigures;
      this.hasHistogram = hasHistogram;
    }

    /** To keep the file small, points have only the histogram, and the index only the figures. */
    @Override
    public JsonSerializer<?> createContextual(
        SerializerProvider provider, @Nullable BeanProperty property) {
      if (property == null) {
        return this;
      }
      Class<?> owner = property.getMember().getDeclaringClass();
      return new DistributionSerializer(
          owner != Stats.Point.class, owner.getNestHost() != StatsIndex.class);
    }

    @Override
    public void serialize(Distribution values, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeStartObject();
      if (hasFigures) {
        json.writeNumberField("count", values.count());
        figure(json, "mean", values.mean().orElse(Double.NaN));
        figure(json, "min", Formats.orNaN(values.min()));
        figure(json, "p50", Formats.orNaN(values.percentile(50)));
        figure(json, "p90", Formats.orNaN(values.percentile(90)));
        figure(json, "p95", Formats.orNaN(values.percentile(95)));
        figure(json, "p99", Formats.orNaN(values.percentile(99)));
        figure(json, "p999", Formats.orNaN(values.percentile(99.9)));
        figure(json, "max", Formats.orNaN(values.max()));
      }
      if (hasHistogram) {
        json.writeBinaryField("histogram", values.encoded());
      }
      json.writeEndObject();
    }

    private static void figure(JsonGenerator json, String name, double figure) throws IOException {
      if (Double.isNaN(figure)) {
        json.writeNullField(name);
      } else {
        json.writeNumberField(name, figure / 1e3);
      }
    }
  }

  private static final class DistributionDeserializer extends StdDeserializer<Distribution> {
    private static final long serialVersionUID = 1L;

    DistributionDeserializer() {
      super(Distribution.class);
    }

    @Override
    public Distribution deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      return histogram(context.readTree(json), context);
    }
  }

  private static Distribution histogram(JsonNode values, DeserializationContext context)
      throws IOException {
    JsonNode histogram = values.path("histogram");
    try {
      // Unpacked, a long timeline or the steps of many baselines would take far more memory.
      return Distribution.decode(histogram.binaryValue()).packed();
    } catch (IOException | RuntimeException _) {
      throw context.weirdStringException(
          histogram.asText(), Distribution.class, "missing histogram");
    }
  }

  /** Writes figures in the author's unit, and the histogram of the scaled values. */
  private static final class CustomValuesSerializer extends StdSerializer<CustomValuesData> {
    private static final long serialVersionUID = 1L;

    CustomValuesSerializer() {
      super(CustomValuesData.class);
    }

    @Override
    public void serialize(CustomValuesData values, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeStartObject();
      for (Map.Entry<String, @Nullable Object> figure : values.figures().entrySet()) {
        provider.defaultSerializeField(figure.getKey(), figure.getValue(), json);
      }
      json.writeBinaryField("histogram", values.scaled().encoded());
      json.writeEndObject();
    }
  }

  private static final class CustomValuesDeserializer extends StdDeserializer<CustomValuesData> {
    private static final long serialVersionUID = 1L;

    CustomValuesDeserializer() {
      super(CustomValuesData.class);
    }

    @Override
    public CustomValuesData deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      JsonNode values = context.readTree(json);
      return new CustomValuesData(values.path("isShare").asBoolean(), histogram(values, context));
    }
  }
}
