package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.ObjectMapper;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;

/**
 * Describes what leaders, drones and journals exchange: every field, constant and type name that
 * can occur, and samples of what is not plain JSON. Names of classes and the order of fields are
 * left out, since they are not sent.
 */
final class WireFormat {
  /** The cookie and the length before a distribution's compressed part. */
  private static final int DISTRIBUTION_PREFIX = 8;

  /** The messages that a journal contains. */
  private static final List<Class<?>> JOURNALLED =
      List.of(
          Message.TeamFormed.class,
          Message.LeaderHeartbeat.class,
          Message.Lost.class,
          Message.Batch.class);

  private final ObjectMapper json = new ObjectMapper();
  private final Map<Class<?>, String> typeNames = new HashMap<>();
  private final Map<Class<?>, Class<?>> encodedAs = new HashMap<>();

  WireFormat() throws IOException {
    ResultRecords.forEach(encodedAs::put);
    encodedAs.put(PlanOverrides.class, EncodedOverrides.class);
    encodedAs.put(OptionalLong.class, long.class);
    encodedAs.put(OptionalDouble.class, double[].class);
    for (Message message : Messages.all()) {
      typeNames.put(message.getClass(), encoded(message).get("type").asText());
    }
    for (JournalEntry entry : Messages.entries()) {
      typeNames.put(entry.getClass(), encoded(entry).at("/entry/type").asText());
    }
  }

  /** Describes what leaders and drones exchange. */
  List<String> messages() throws Exception {
    Channels channels = new Channels("n");
    List<String> lines = new ArrayList<>(List.of("version: " + Header.VERSION));
    lines.addAll(shape("header", Header.class));
    for (Class<?> kind : Message.class.getPermittedSubclasses()) {
      if (kind != Message.TeamFormed.class) { // only journalled
        lines.addAll(shape("", kind));
      }
    }
    lines.addAll(values());
    lines.add("signature: " + signed());
    lines.add("process: " + new Identity("secret").process());
    Stream.of(
            channels.announce(), channels.heartbeat("r"), channels.leader("r"), channels.drone("d"))
        .forEach(channel -> lines.add("channel: " + channel));
    return lines.stream().sorted().toList();
  }

  /** Describes what a leader writes to its files. */
  List<String> journal() throws IOException {
    List<String> lines = new ArrayList<>(shape("", JournalEntry.class));
    lines.add("format: " + JournalEntry.FORMAT);
    lines.addAll(values());
    return lines.stream().sorted().toList();
  }

  private List<String> values() throws IOException {
    RunSettings started = ((JournalEntry.RunStarted) Messages.entries().getFirst()).settings();
    RunSettings settings = RunSettingsBuilder.builder(started).maxLag(Duration.ofDays(1)).build();
    JsonNode entry = encoded(new JournalEntry.RunStarted("r", settings, Map.of(), null));
    return List.of(
        "distribution: " + distribution(), "duration: " + entry.findValue("maxLag").asText());
  }

  /**
   * Describes a type in one line for each value or constant that it contains, such as {@code
   * (join).name: String}. A kind is in parentheses, and {@code ?} follows an optional field.
   */
  List<String> shape(String path, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      String raw = ((Class<?>) generic.getRawType()).getSimpleName();
      return IntStream.range(0, arguments.length)
          .mapToObj(i -> shape(path + "<" + raw + (i == 0 ? "" : " value") + ">", arguments[i]))
          .flatMap(List::stream)
          .toList();
    }
    Class<?> plain = encodedAs.getOrDefault((Class<?>) type, (Class<?>) type);
    if (plain.isEnum()) {
      return Stream.of(plain.getEnumConstants())
          .map(each -> path + " = " + ((Enum<?>) each).name())
          .toList();
    }
    if (plain.isRecord()) {
      String kind = typeNames.get(plain);
      String own = kind == null ? path : path + "(" + kind + ")";
      return Stream.concat(
              kind == null ? Stream.empty() : Stream.of(own),
              Stream.of(plain.getRecordComponents()).flatMap(each -> field(own, each).stream()))
          .toList();
    }
    if (plain.isArray()) {
      return shape(path + "[]", plain.componentType());
    }
    if (isValue(plain)) {
      return List.of(path + ": " + plain.getSimpleName());
    }
    if (plain.isSealed()) {
      List<Class<?>> kinds =
          plain == Message.class ? JOURNALLED : List.of(plain.getPermittedSubclasses());
      return kinds.stream().flatMap(kind -> shape(path, kind).stream()).toList();
    }
    throw new AssertionError("add the encoding of " + plain + " to WireFormat");
  }

  private static boolean isValue(Class<?> type) {
    return type.isPrimitive()
        || type.getPackageName().equals("java.lang")
        || List.of(Duration.class, Distribution.class, ByteBuffer.class).contains(type);
  }

  private List<String> field(String path, RecordComponent field) {
    JsonSetter setter = field.getAccessor().getAnnotation(JsonSetter.class);
    boolean isOptional = setter != null && setter.nulls() == Nulls.SET;
    return shape(path + "." + field.getName() + (isOptional ? "?" : ""), field.getGenericType());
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
    return json.readTree(Codec.encode(new Envelope(Messages.HEADER, message))).get("message");
  }

  private JsonNode encoded(JournalEntry entry) throws IOException {
    return json.readTree(Codec.encode(entry));
  }
}
