package io.orcastrike.probes.incidents;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.LoadSlotData;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.LoadSlot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The input of the diagnosis for one run. Times are seconds of the run, and maps are keyed by
 * source.
 *
 * @param texts the texts of the thread dumps
 */
record Incident(
    Analysis.Run run,
    int measuredFrom,
    Map<String, Jvm> jvms,
    Map<String, Database> databases,
    DumpTexts texts) {
  static final String SUFFIX = ".json.gz";

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(coreTypes())
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
          .build();

  record Jvm(List<Dump> dumps, List<Pause> pauses, List<Pinning> pinnings) {
    Jvm() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /**
   * What a JVM answered when it was sampled once.
   *
   * @param virtual empty if the virtual threads were not read
   * @param owners by the id of a waiting thread, the id of its lock's owner
   */
  record Dump(
      double second,
      int processors,
      List<Integer> platform,
      List<Integer> virtual,
      Map<Long, Long> owners) {}

  record Pause(double second, long nanos) {}

  record Pinning(double second, Site site, long nanos) {}

  record Database(List<Executed> executed, List<Observed> observed, Map<String, Long> tables) {
    Database() {
      this(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
    }
  }

  record Executed(double from, double to, Map<String, Usage> statements) {}

  record Observed(double second, List<Sessions> sessions) {}

  record Sessions(Session session, int count) {}

  static Incident read(Path file) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return JSON.readValue(in, Incident.class);
    }
  }

  void write(Path file) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      JSON.writeValue(out, this);
    }
  }

  private static SimpleModule coreTypes() {
    return new SimpleModule()
        .addAbstractTypeMapping(LoadSlot.class, LoadSlotData.class)
        .addAbstractTypeMapping(CostResult.class, CostResultData.class)
        .addSerializer(
            OptionalDouble.class,
            writer(
                (value, json) ->
                    json.writeString(value.isEmpty() ? "" : String.valueOf(value.getAsDouble()))))
        .addDeserializer(
            OptionalDouble.class,
            reader(
                text ->
                    text.isEmpty()
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(Double.parseDouble(text))))
        .addSerializer(Selector.class, writer((value, json) -> json.writeString(text(value))))
        .addDeserializer(Selector.class, reader(Incident::selector))
        .addKeySerializer(Selector.class, writer((value, json) -> json.writeFieldName(text(value))))
        .addKeyDeserializer(
            Selector.class,
            new KeyDeserializer() {
              @Override
              public Selector deserializeKey(String key, DeserializationContext context) {
                return selector(key);
              }
            });
  }

  private static String text(Selector of) {
    return String.join("\t", of.scenario().orElse(""), of.scope().name(), of.step().orElse(""));
  }

  private static Selector selector(String text) {
    String[] parts = text.split("\t", 3);
    return new Selector(
        Optional.of(parts[0]).filter(name -> !name.isEmpty()),
        Selector.Scope.valueOf(parts[1]),
        Optional.of(parts[2]).filter(name -> !name.isEmpty()));
  }

  private interface Writing<T> {
    void write(T value, JsonGenerator json) throws IOException;
  }

  private static <T> JsonSerializer<T> writer(Writing<T> writing) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator json, SerializerProvider provider)
          throws IOException {
        writing.write(value, json);
      }
    };
  }

  private static <T> JsonDeserializer<T> reader(Function<String, T> parse) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
        return parse.apply(json.getText());
      }
    };
  }
}
