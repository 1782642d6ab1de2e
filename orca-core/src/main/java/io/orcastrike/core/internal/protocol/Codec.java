package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.internal.Causes;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.migration.JournalMigrations;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.shaded.jackson.annotation.JsonAutoDetect.Visibility;
import io.orcastrike.shaded.jackson.annotation.JsonIgnoreProperties;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.JsonSubTypes;
import io.orcastrike.shaded.jackson.annotation.JsonTypeInfo;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import io.orcastrike.shaded.jackson.annotation.PropertyAccessor;
import io.orcastrike.shaded.jackson.core.JsonFactory;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.core.StreamReadConstraints;
import io.orcastrike.shaded.jackson.databind.DeserializationContext;
import io.orcastrike.shaded.jackson.databind.DeserializationFeature;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
import io.orcastrike.shaded.jackson.databind.SerializerProvider;
import io.orcastrike.shaded.jackson.databind.deser.std.StdDeserializer;
import io.orcastrike.shaded.jackson.databind.exc.InvalidTypeIdException;
import io.orcastrike.shaded.jackson.databind.json.JsonMapper;
import io.orcastrike.shaded.jackson.databind.module.SimpleModule;
import io.orcastrike.shaded.jackson.databind.ser.std.StdSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages as JSON, with distributions in base64. Each message states its {@linkplain
 * Header#VERSION version}, and no other is read. Each journal entry states its {@linkplain
 * JournalEntry#FORMAT format}, and earlier ones are converted. Unknown fields are ignored.
 *
 * <p>Safe for use by many threads.
 */
public final class Codec {
  /** The maximum message size in bytes. */
  public static final int MAX_BYTES = 256 * 1024;

  /** The memory limit for a message's distributions. A few encoded bytes can unpack to 442 KB. */
  public static final long MAX_UNPACKED = 32 << 20;

  /** Several times deeper than any message is. */
  private static final int DEEPEST = 50;

  private static final int MAX_REASON_LENGTH = 200;

  /** Shared, since it learns how each type is written and read, which takes a while. */
  private static final ObjectMapper JSON = json();

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Message.RollCall.class, name = "roll-call"),
    @JsonSubTypes.Type(value = Message.Status.class, name = "status"),
    @JsonSubTypes.Type(value = Message.Runs.class, name = "runs"),
    @JsonSubTypes.Type(value = Message.Invitation.class, name = "invitation"),
    @JsonSubTypes.Type(value = Message.Acknowledgement.class, name = "answer"),
    @JsonSubTypes.Type(value = Message.TeamFormed.class, name = "team-formed"),
    @JsonSubTypes.Type(value = Message.Start.class, name = "start"),
    @JsonSubTypes.Type(value = Message.Lost.class, name = "lost"),
    @JsonSubTypes.Type(value = Message.LeaderHeartbeat.class, name = "beat"),
    @JsonSubTypes.Type(value = Message.Join.class, name = "join"),
    @JsonSubTypes.Type(value = Message.Preparing.class, name = "preparing"),
    @JsonSubTypes.Type(value = Message.Fetch.class, name = "fetch"),
    @JsonSubTypes.Type(value = Message.Piece.class, name = "piece"),
    @JsonSubTypes.Type(value = Message.Refuse.class, name = "refuse"),
    @JsonSubTypes.Type(value = Message.Offer.class, name = "offer"),
    @JsonSubTypes.Type(value = Message.Reserve.class, name = "reserve"),
    @JsonSubTypes.Type(value = Message.Confirm.class, name = "confirm"),
    @JsonSubTypes.Type(value = Message.DroneHeartbeat.class, name = "heartbeat"),
    @JsonSubTypes.Type(value = Message.Batch.class, name = "batch")
  })
  private interface TypedMessage {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = JournalEntry.RunStarted.class, name = "run-started"),
    @JsonSubTypes.Type(value = JournalEntry.LoggedMessage.class, name = "message"),
    @JsonSubTypes.Type(value = JournalEntry.Probed.class, name = "probed"),
    @JsonSubTypes.Type(value = JournalEntry.Disrupted.class, name = "disrupted"),
    @JsonSubTypes.Type(value = JournalEntry.DroneMetrics.class, name = "drone-metrics"),
    @JsonSubTypes.Type(value = JournalEntry.SwarmMetrics.class, name = "swarm-metrics")
  })
  private interface TypedEntry {}

  private record VersionedEntry(int version, JournalEntry entry) {}

  private Codec() {}

  private static ObjectMapper json() {
    SimpleModule values = new SimpleModule();
    writeAs(values, Distribution.class, it -> it.isEmpty() ? new byte[0] : it.encoded());
    values.addDeserializer(Distribution.class, new DistributionDeserializer());
    encodeAs(values, Duration.class, Long.class, Duration::toNanos, Duration::ofNanos);
    // Only a stored result can lack such a count.
    encodeAs(values, OptionalLong.class, Long.class, OptionalLong::orElseThrow, OptionalLong::of);
    encodeAs(
        values,
        OptionalDouble.class,
        double[].class,
        value -> value.stream().toArray(),
        array -> DoubleStream.of(array).findFirst());
    encodeAs(
        values,
        PlanOverrides.class,
        EncodedOverrides.class,
        EncodedOverrides::of,
        EncodedOverrides::decode);
    ResultRecords.forEach(values::addAbstractTypeMapping);
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
            .build();
    return JsonMapper.builder(factory)
        .addModule(values)
        .addMixIn(Message.class, TypedMessage.class)
        .addMixIn(JournalEntry.class, TypedEntry.class)
        // Otherwise its unknown fields are buffered, and the header of a bad message is read twice.
        .withConfigOverride(
            Header.class, it -> it.setIgnorals(JsonIgnoreProperties.Value.forIgnoreUnknown(true)))
        .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
        .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
        .visibility(PropertyAccessor.GETTER, Visibility.NONE)
        .visibility(PropertyAccessor.FIELD, Visibility.ANY)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .build();
  }

  /** Writes and reads a type as another one. */
  private static <T, E> void encodeAs(
      SimpleModule module,
      Class<T> type,
      Class<E> encoded,
      Function<T, E> to,
      Function<E, T> from) {
    writeAs(module, type, to);
    module.addDeserializer(
        type,
        new StdDeserializer<T>(type) {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return from.apply(context.readValue(in, encoded));
          }
        });
  }

  private static <T> void writeAs(SimpleModule module, Class<T> type, Function<T, ?> to) {
    module.addSerializer(
        new StdSerializer<>(type) {
          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            provider.defaultSerializeValue(to.apply(value), out);
          }
        });
  }

  /** Returns a message's bytes. */
  public static byte[] encode(Envelope envelope) {
    return bytes(envelope);
  }

  /** Returns the bytes of an entry of a journal. */
  public static byte[] encode(JournalEntry entry) {
    return bytes(new VersionedEntry(JournalEntry.FORMAT, entry));
  }

  private static byte[] bytes(Object written) {
    try {
      // writeValueAsBytes rejects unpaired surrogates, which truncated or hostile names may
      // contain. Here they become question marks.
      return JSON.writeValueAsString(written).getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot encode message: " + written, e);
    }
  }

  /**
   * Reads a message.
   *
   * @throws VersionException if its header states another version, whatever its body is
   * @throws CodecException if the bytes are not a message of a known type
   */
  public static Envelope decode(byte[] bytes) throws CodecException {
    if (bytes.length > MAX_BYTES) {
      throw new CodecException(
          "message too large: the limit is %s bytes, was %s"
              .formatted(Formats.count(MAX_BYTES), Formats.count(bytes.length)));
    }
    Envelope envelope;
    try {
      envelope = JSON.readValue(bytes, Envelope.class);
    } catch (IOException | RuntimeException e) {
      Header from = part(bytes, "/header", Header.class);
      if (from != null) {
        check(from);
      }
      // An unknown type is dropped without blaming its sender.
      throw new CodecException(reason(e), e instanceof InvalidTypeIdException ? null : from, e);
    }
    if (envelope == null || envelope.header() == null || envelope.message() == null) {
      throw new CodecException("malformed message: missing header or body");
    }
    check(envelope.header());
    return envelope;
  }

  /** Reads the version of Orca from a roll call in any protocol; empty if it states none. */
  public static String peekOrcaVersion(byte[] rollCall) {
    String version = part(rollCall, "/message/version", String.class);
    return version == null ? "" : Message.Status.printable(version);
  }

  private static void check(Header header) throws CodecException {
    if (!header.hasPlainIds()) {
      throw new CodecException(
          "malformed message: ids must be short and contain only letters, digits, dots, underscores"
              + " and hyphens");
    }
    if (header.version() != Header.VERSION) {
      throw new VersionException("protocol version", Header.VERSION, header.version(), header);
    }
  }

  /**
   * Reads an entry of a journal.
   *
   * @throws VersionException if its format is too old or too new
   * @throws CodecException if the bytes are not an entry of a known type
   */
  public static JournalEntry decodeEntry(byte[] bytes) throws CodecException {
    try {
      JsonNode stored = JSON.readTree(bytes);
      int format = stored.path("version").asInt(JournalEntry.FORMAT);
      if (!JournalMigrations.ENTRY.upgrade(stored.path("entry"), format)) {
        throw new VersionException("file format", JournalEntry.FORMAT, format, null);
      }
      return JSON.treeToValue(stored, VersionedEntry.class).entry();
    } catch (IOException | RuntimeException e) {
      throw new CodecException(reason(e), null, e);
    }
  }

  /** Reads only the run's id from a {@code result.json}; empty if it has none. */
  public static String runIdOf(Path result) throws IOException {
    try (InputStream in = Files.newInputStream(result)) {
      return new JsonMapper().reader().at("/info/runId").readTree(in).asText();
    }
  }

  /** Returns one part of otherwise unreadable bytes, or null if that is unreadable too. */
  private static <T> @Nullable T part(byte[] bytes, String pointer, Class<T> type) {
    try {
      return JSON.readerFor(type)
          .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .at(pointer)
          .readValue(bytes);
    } catch (IOException | RuntimeException _) {
      return null;
    }
  }

  /** Returns the error as one sanitized line, since it can contain untrusted input. */
  private static String reason(Throwable thrown) {
    Throwable cause = Causes.root(thrown);
    String text =
        cause instanceof JsonProcessingException json
            ? "malformed message: " + json.getOriginalMessage()
            : String.valueOf(cause.getMessage());
    return ControlCharacters.replace(TextClipper.clip(text, MAX_REASON_LENGTH), " ");
  }

  private static final class DistributionDeserializer extends StdDeserializer<Distribution> {
    private static final long serialVersionUID = 1L;

    /** The context key for the running total of a message's distribution memory. */
    private static final Object UNPACKED = "unpacked";

    DistributionDeserializer() {
      super(Distribution.class);
    }

    @Override
    public Distribution deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      byte[] encoded = in.getBinaryValue();
      if (encoded.length == 0) {
        return Distribution.EMPTY;
      }
      Distribution read = Distribution.decode(encoded);
      long before = context.getAttribute(UNPACKED) instanceof Long sum ? sum : 0;
      if (before + read.unpackedBytes() > MAX_UNPACKED) {
        throw new IllegalArgumentException(
            "message too large: its distributions exceed %s bytes uncompressed"
                .formatted(MAX_UNPACKED));
      }
      context.setAttribute(UNPACKED, before + read.unpackedBytes());
      return read;
    }
  }
}
