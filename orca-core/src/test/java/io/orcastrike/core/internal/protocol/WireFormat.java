package io.orcastrike.core.internal.protocol;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.spi.Transport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes what leaders, drones and journals exchange: every field, constant and type name that
 * can occur, and samples of what is not plain JSON. Names of classes and the order of fields are
 * left out, since they are not sent.
 */
final class WireFormat {
  /** The cookie and the length before a distribution's compressed part. */
  private static final int DISTRIBUTION_PREFIX = 8;

  private final Codec codec = new Codec();
  private final ObjectMapper json = new ObjectMapper();
  private final Map<Class<?>, String> typeNames = new HashMap<>();
  private final Map<Class<?>, Class<?>> encodedAs = new HashMap<>();

  WireFormat() throws IOException {
    ResultRecords.forEach(encodedAs::put);
    encodedAs.put(PlanOverrides.class, EncodedOverrides.class);
    encodedAs.put(OptionalDouble.class, double[].class);
    for (Message message : Messages.all()) {
      typeNames.put(message.getClass(), encoded(message).get("type").asText());
    }
    for (JournalEntry entry : Messages.entries()) {
      typeNames.put(entry.getClass(), encoded(entry).at("/entry/type").asText());
    }
  }

  /** Returns the whole description. */
  String describe() throws Exception {
    Channels channels = new Channels("n");
    RunSettings started = ((JournalEntry.RunStarted) Messages.entries().getFirst()).settings();
    RunSettings settings = RunSettingsBuilder.builder(started).maxLag(Duration.ofDays(1)).build();
    return String.join(
        "\n",
        shape(Envelope.class),
        shape(JournalEntry.class),
        distribution(),
        signed(),
        encoded(new JournalEntry.RunStarted("r", settings, Map.of())).findValue("maxLag").asText(),
        new Identity("secret").process(),
        channels.announce(),
        channels.heartbeat("r"),
        channels.leader("r"),
        channels.drone("d"));
  }

  /** Describes a type and all that it contains. */
  String shape(Type type) {
    if (type instanceof ParameterizedType generic) {
      Stream<String> arguments = Stream.of(generic.getActualTypeArguments()).map(this::shape);
      return shape(generic.getRawType()) + arguments.collect(joining(", ", "<", ">"));
    }
    Class<?> plain = encodedAs.getOrDefault((Class<?>) type, (Class<?>) type);
    if (plain.isEnum()) {
      return sorted(Stream.of(plain.getEnumConstants()).map(each -> ((Enum<?>) each).name()));
    }
    if (plain.isRecord()) {
      return typeNames.getOrDefault(plain, "")
          + sorted(Stream.of(plain.getRecordComponents()).map(this::field));
    }
    if (plain.isArray()) {
      return shape(plain.componentType()) + "[]";
    }
    if (isValue(plain)) {
      return plain.getSimpleName();
    }
    if (plain.isSealed()) {
      return sorted(Stream.of(plain.getPermittedSubclasses()).map(this::shape));
    }
    throw new AssertionError("add the encoding of " + plain + " to WireFormat");
  }

  private static boolean isValue(Class<?> type) {
    return type.isPrimitive()
        || Collection.class.isAssignableFrom(type)
        || type.getPackageName().equals("java.lang")
        || List.of(Map.class, Duration.class, Distribution.class, ByteBuffer.class).contains(type);
  }

  private String field(RecordComponent field) {
    boolean isNullable = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
    return field.getName() + (isNullable ? "?: " : ": ") + shape(field.getGenericType());
  }

  private static String sorted(Stream<String> parts) {
    return parts.sorted().collect(joining(", ", "{", "}"));
  }

  /** Returns a sample uncompressed, since the compressed bytes depend on the platform's zlib. */
  private static String distribution() throws IOException {
    DistributionBuilder builder = new DistributionBuilder();
    LongStream.of(0, 1, 1, 2_049, 1L << 40).forEach(builder::record);
    byte[] encoded = builder.build().encoded();
    byte[] compressed = Arrays.copyOfRange(encoded, DISTRIBUTION_PREFIX, encoded.length);
    try (InputStream plain = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      return HexFormat.of().formatHex(encoded, 0, Integer.BYTES)
          + HexFormat.of().formatHex(plain.readAllBytes());
    }
  }

  /** Ed25519 signatures are deterministic. */
  private static String signed() throws Exception {
    PrivateKey key =
        KeyFactory.getInstance("Ed25519")
            .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, new byte[32]));
    try (Transport bus = new InProcessTransport();
        Transport.Subscription channel = bus.subscribe("c")) {
      new SigningTransport(bus, key).publish("c", new byte[] {1});
      return HexFormat.of().formatHex(channel.next(Duration.ZERO).orElseThrow());
    }
  }

  private JsonNode encoded(Message message) throws IOException {
    return json.readTree(codec.encode(new Envelope(Messages.HEADER, message))).get("message");
  }

  private JsonNode encoded(JournalEntry entry) throws IOException {
    return json.readTree(codec.encode(entry));
  }
}
