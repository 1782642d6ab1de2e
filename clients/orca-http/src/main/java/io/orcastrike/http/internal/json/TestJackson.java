package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Row;
import io.orcastrike.api.Secret;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mapper of the test's own Jackson 2 or 3, with the test's modules. It is called by reflection,
 * and reads as strictly as {@link PrivateJackson}.
 *
 * <p>Safe for use by many threads.
 */
final class TestJackson implements Jackson {
  static final String VERSION_2 = "com.fasterxml.jackson.";
  static final String VERSION_3 = "tools.jackson.";

  /** Earlier minor versions of Jackson 2 have faults with records. */
  private static final int OLDEST_PREFERRED = 15;

  private static final String DATES = "datatype.jsr310.JavaTimeModule";
  private static final String OPTIONALS = "datatype.jdk8.Jdk8Module";
  private static final String POOLS = "core.util.JsonRecyclerPools";
  private static final String KOTLIN = "module.kotlin.KotlinModule";
  private static final Pattern KEY_ANNOTATION = Pattern.compile("Json(Key|Value|Serialize)");

  private final ClassLoader loader;

  /** Such as {@code "tools.jackson."}. */
  private final String root;

  private final boolean isVersion3;
  private final Map<Class<?>, Optional<String>> objections = new ConcurrentHashMap<>();
  private volatile @Nullable Mapper built;

  /** A mapper, its readers for a whole text and for a part, and the methods to call on them. */
  private record Mapper(
      Object mapper, Object ofWhole, Object ofPart, Method write, Method forType, Method read) {}

  /** Answers a call of Jackson about a class, or returns null to leave it to Jackson. */
  @FunctionalInterface
  private interface Lookup {
    @Nullable Object find(Class<?> type) throws ReflectiveOperationException;
  }

  /** Turns a value into one that Jackson can write. */
  @FunctionalInterface
  private interface Conversion {
    Object apply(Object value) throws ReflectiveOperationException;
  }

  private TestJackson(ClassLoader loader, String root) {
    this.loader = loader;
    this.root = root;
    this.isVersion3 = root.endsWith(VERSION_3);
  }

  /** Returns the Jackson in a package, if a loader has it. */
  static Optional<TestJackson> find(ClassLoader loader, String root) {
    return Optional.of(new TestJackson(loader, root))
        .filter(jackson -> jackson.has("databind.ObjectMapper"));
  }

  /**
   * Tells whether it comes before the private copy. The test must have brought it, or a module for
   * it: a Jackson that Orca lends has no files among those of the test.
   */
  boolean isPreferred() {
    boolean isBrought =
        loader.getResource(root.replace('.', '/') + "databind/ObjectMapper.class") != null
            || loader.getResource("META-INF/services/" + root + "databind.Module") != null;
    if (!isBrought || !(root.equals(VERSION_2) || root.equals(VERSION_3))) {
      return false;
    }
    try {
      // This fails if its jars do not match, as when it is an unused dependency of a library.
      type("databind.introspect.JacksonAnnotationIntrospector");
      type("databind.ObjectMapper");
      Object version = constant("cfg.PackageVersion", "VERSION");
      return isVersion3 || (int) call(version, "getMinorVersion") >= OLDEST_PREFERRED;
    } catch (ReflectiveOperationException | LinkageError _) {
      return false;
    }
  }

  @Override
  public Optional<String> objection(Class<?> type) {
    return objections.computeIfAbsent(
        type,
        _ ->
            unknownClassIn(type)
                .map(
                    unknown ->
                        "Jackson %s cannot convert %s, which uses %s"
                            .formatted(isVersion3 ? 3 : 2, type.getName(), unknown.getName()))
                .or(() -> missingModuleFor(type)));
  }

  /** Returns a class or an annotation of another Jackson, unless this one's is there as well. */
  private Optional<Class<?>> unknownClassIn(Class<?> type) {
    List<Class<?>> used =
        Stream.<Class<?>>concat(
                AnnotationTranslator.foreignBase(type).stream(),
                Classes.annotations(type).stream()
                    .filter(AnnotationTranslator::isForeign)
                    .map(Annotation::annotationType))
            .toList();
    Set<String> known =
        used.stream()
            .filter(this::knows)
            .map(AnnotationTranslator::ourName)
            .collect(Collectors.toSet());
    return used.stream()
        .filter(each -> !known.contains(AnnotationTranslator.ourName(each)))
        .findFirst();
  }

  /** Jackson 3 shares the package of the plain annotations with Jackson 2. */
  private boolean knows(Class<?> type) {
    String name = type.getName();
    return (name.startsWith(root)
            || name.startsWith(root.replace(VERSION_3, VERSION_2) + "annotation."))
        && Classes.find(name, loader) == type;
  }

  private Optional<String> missingModuleFor(Class<?> type) {
    boolean isDate = type.getPackageName().equals("java.time");
    boolean isOptional = type.getName().startsWith("java.util.Optional");
    if ((isDate || isOptional) && !isVersion3 && !has(isDate ? DATES : OPTIONALS)) {
      return Optional.of(
          "for %s, add com.fasterxml.jackson.datatype:jackson-datatype-%s to the test's libraries"
              .formatted(type.getName(), isDate ? "jsr310" : "jdk8"));
    }
    return Classes.withoutKotlin(type).filter(_ -> !has(KOTLIN));
  }

  @Override
  public byte[] write(Object value) {
    Mapper ready = mapper();
    try {
      // Most versions would escape emoji if they wrote bytes.
      return ((String) ready.write().invoke(ready.mapper(), value)).getBytes(UTF_8);
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
  }

  @Override
  public <T> @Nullable T read(Source json, Class<T> type) {
    Mapper ready = mapper();
    try {
      Object reader =
          ready.forType().invoke(json.isWhole() ? ready.ofWhole() : ready.ofPart(), type);
      return type.cast(ready.read().invoke(reader, json.bytes(), json.from(), json.length()));
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
  }

  private RuntimeException failed(ReflectiveOperationException e) {
    Throwable thrown = e.getCause() == null ? e : e.getCause();
    Jackson.rethrowOwnCause(thrown);
    if (thrown instanceof VirtualMachineError error) {
      throw error;
    }
    String reason = thrown.toString();
    StringBuilder place = new StringBuilder();
    try {
      reason = String.valueOf(call(thrown, "getOriginalMessage"));
      for (Object step : (List<?>) call(thrown, "getPath")) {
        Object name = call(step, isVersion3 ? "getPropertyName" : "getFieldName");
        place.append('/').append(name == null ? call(step, "getIndex") : name);
      }
    } catch (ReflectiveOperationException _) {
      // Only Jackson's own exceptions have these details.
    }
    return new JsonException(place.toString(), reason);
  }

  private Mapper mapper() {
    Mapper known = built;
    return known == null ? build() : known;
  }

  private synchronized Mapper build() {
    Mapper known = built;
    if (known != null) {
      return known;
    }
    try {
      Object mapper = isVersion3 ? version3() : version2();
      Object reader = call(mapper, "reader");
      Object trailing = constant("DeserializationFeature", "FAIL_ON_TRAILING_TOKENS");
      known =
          new Mapper(
              mapper,
              call(reader, "with", trailing),
              call(reader, "without", trailing),
              mapper.getClass().getMethod("writeValueAsString", Object.class),
              reader.getClass().getMethod("forType", Class.class),
              reader.getClass().getMethod("readValue", byte[].class, int.class, int.class));
      built = known;
      return known;
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new JsonException(
          "",
          "cannot use the test's Jackson (%s); check that its jars have matching versions, or set a mapper with HttpBuilder.jsonCodec(...)"
              .formatted(e.getCause() == null ? e : e.getCause()));
    }
  }

  private Object version2() throws ReflectiveOperationException {
    Object context =
        type("databind.deser.DefaultDeserializationContext$Impl")
            .getConstructor(type("databind.deser.DeserializerFactory"))
            .newInstance(deserializers());
    Object mapper =
        type("databind.ObjectMapper")
            .getConstructor(
                type("core.JsonFactory"),
                type("databind.ser.DefaultSerializerProvider"),
                type("databind.deser.DefaultDeserializationContext"))
            .newInstance(null, null, context);
    poolBuffers(call(mapper, "getFactory"));
    call(mapper, "setSerializerFactory", serializers());
    addModules(mapper, "registerModule");
    set(mapper, "SerializationFeature", "WRITE_DATES_AS_TIMESTAMPS", false);
    set(mapper, "SerializationFeature", "WRITE_DURATIONS_AS_TIMESTAMPS", false);
    set(mapper, "DeserializationFeature", "ADJUST_DATES_TO_CONTEXT_TIME_ZONE", false);
    set(mapper, "DeserializationFeature", "FAIL_ON_NUMBERS_FOR_ENUMS", true);
    setReading(mapper);
    // Keeps the zero of 1.10 in a tree, as Jackson 3 does by itself.
    Class<?> nodes = type("databind.node.JsonNodeFactory");
    call(mapper, "setNodeFactory", nodes.getConstructor(boolean.class).newInstance(true));
    return mapper;
  }

  /** Keeps Jackson 2 from holding buffers for each user. Jackson 3 has a pool by default. */
  private void poolBuffers(Object factory) throws ReflectiveOperationException {
    // A newer jar further down the class path may have the pools, although this factory has none.
    if (Stream.of(factory.getClass().getMethods())
        .anyMatch(it -> it.getName().equals("setRecyclerPool"))) {
      call(
          factory,
          "setRecyclerPool",
          type(POOLS).getMethod("newBoundedPool", int.class).invoke(null, Json.POOLED_BUFFERS));
    } else { // before 2.16
      call(
          factory,
          "disable",
          type("core.JsonFactory$Feature")
              .getField("USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING")
              .get(null));
    }
  }

  private Object version3() throws ReflectiveOperationException {
    Object builder = type("databind.json.JsonMapper").getMethod("builder").invoke(null);
    call(builder, "serializerFactory", serializers());
    call(builder, "deserializerFactory", deserializers());
    addModules(builder, "addModule");
    set(builder, "cfg.DateTimeFeature", "ADJUST_DATES_TO_CONTEXT_TIME_ZONE", false);
    set(builder, "DeserializationFeature", "FAIL_ON_NULL_FOR_PRIMITIVES", false);
    set(builder, "SerializationFeature", "FAIL_ON_EMPTY_BEANS", true);
    set(builder, "cfg.EnumFeature", "FAIL_ON_NUMBERS_FOR_ENUMS", true);
    setReading(builder);
    return call(builder, "build");
  }

  /** Three modules are added by name, since a lent Jackson or a merged jar may not list them. */
  private void addModules(Object target, String add) throws ReflectiveOperationException {
    for (String name : List.of(DATES, OPTIONALS, KOTLIN)) {
      if (has(name)) {
        call(target, add, type(name).getConstructor().newInstance());
      }
    }
    if (unlessUnloadable(target, "findModules", loader) instanceof List<?> modules) {
      for (Object module : modules) {
        unlessUnloadable(target, add, module);
      }
    }
  }

  /**
   * Returns null if a module lacks a library of its own, as that for JAXB often does. The test's
   * own mapper cannot use such a module either.
   */
  private static @Nullable Object unlessUnloadable(Object target, String method, Object argument)
      throws ReflectiveOperationException {
    try {
      return call(target, method, argument);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof LinkageError
          || e.getCause() instanceof ServiceConfigurationError) {
        return null;
      }
      throw e;
    }
  }

  private void setReading(Object target) throws ReflectiveOperationException {
    set(target, "DeserializationFeature", "FAIL_ON_UNKNOWN_PROPERTIES", false);
    set(target, "DeserializationFeature", "ACCEPT_FLOAT_AS_INT", false);
    set(target, "DeserializationFeature", "USE_BIG_DECIMAL_FOR_FLOATS", true);
    for (String name : List.of("Integer", "Float", "Boolean")) {
      Object kind = constant("type.LogicalType", name);
      List<Object> configs = new ArrayList<>();
      if (isVersion3) {
        call(target, "withCoercionConfig", kind, (Consumer<Object>) configs::add);
      } else {
        configs.add(call(target, "coercionConfigFor", kind));
      }
      call(
          configs.getFirst(),
          "setCoercion",
          constant("cfg.CoercionInputShape", "EmptyString"),
          constant("cfg.CoercionAction", "Fail"));
    }
  }

  /** Returns Jackson's factory, which now asks Orca about each class that no module has taken. */
  private Object serializers() throws ReflectiveOperationException {
    Object factory = constant("ser.BeanSerializerFactory", "instance");
    factory =
        call(factory, "withAdditionalSerializers", asking("ser.Serializers", this::serializer));
    return call(
        factory, "withAdditionalKeySerializers", asking("ser.Serializers", this::keySerializer));
  }

  private Object deserializers() throws ReflectiveOperationException {
    return call(
        constant("deser.BeanDeserializerFactory", "instance"),
        "withAdditionalDeserializers",
        asking("deser.Deserializers", _ -> null));
  }

  private @Nullable Object serializer(Class<?> type) throws ReflectiveOperationException {
    if (type == Secret.class) {
      return converting(String.class, secret -> ((Secret) secret).reveal());
    }
    if (type == Row.class) {
      Constructor<?> raw = type("databind.util.RawValue").getConstructor(String.class);
      return converting(
          raw.getDeclaringClass(),
          row -> raw.newInstance(new String(Json.of(row, this::write), UTF_8)));
    }
    return null;
  }

  /** Rejects map keys whose {@code toString()} would be sent, which may show ignored fields. */
  private @Nullable Object keySerializer(Class<?> type) throws ReflectiveOperationException {
    if (Classes.isPlainKey(type)
        || (type.isInterface() && Classes.isOfTest(type)) // which an enum may implement
        || Classes.annotations(type).stream()
            .anyMatch(
                each -> KEY_ANNOTATION.matcher(each.annotationType().getSimpleName()).matches())) {
      return null;
    }
    return converting(
        String.class,
        key -> {
          throw JsonException.ofKey(key);
        });
  }

  /** Implements one of Jackson's interfaces whose methods each look up something for a type. */
  private Object asking(String name, Lookup lookup) throws ClassNotFoundException {
    Class<?> javaType = type("databind.JavaType");
    return implement(
        name,
        (_, method, arguments) -> {
          if (method.getReturnType() == boolean.class) { // hasDeserializerFor
            return false;
          }
          Object asked =
              arguments[0] instanceof Class || javaType.isInstance(arguments[0])
                  ? arguments[0]
                  : arguments[1];
          Class<?> type = (Class<?>) (asked instanceof Class ? asked : call(asked, "getRawClass"));
          Optional<String> objection = objection(type);
          if (objection.isPresent()) {
            throw new UnfitException(objection.get());
          }
          return lookup.find(type);
        });
  }

  /** Returns a serializer that writes another value in place of the one given. */
  private Object converting(Class<?> to, Conversion conversion)
      throws ReflectiveOperationException {
    Object converter =
        implement(
            "util.Converter",
            (_, method, arguments) -> {
              Object last = arguments[arguments.length - 1];
              return method.getName().equals("convert")
                  ? conversion.apply(last)
                  : call(last, "constructType", to);
            });
    return type("databind.ser.std.StdDelegatingSerializer")
        .getConstructor(type("databind.util.Converter"))
        .newInstance(converter);
  }

  private Object implement(String name, InvocationHandler handler) throws ClassNotFoundException {
    return Proxy.newProxyInstance(
        loader,
        new Class<?>[] {type("databind." + name)},
        (proxy, method, arguments) ->
            method.getDeclaringClass() == Object.class
                ? method.invoke(handler, arguments)
                : handler.invoke(proxy, method, arguments));
  }

  private void set(Object target, String kind, String name, boolean on)
      throws ReflectiveOperationException {
    call(target, "configure", constant(kind, name), on);
  }

  private Object constant(String type, String name) throws ReflectiveOperationException {
    return type("databind." + type).getField(name).get(null);
  }

  /** Calls the public method of a name that takes these arguments. */
  private static Object call(Object target, String name, Object... arguments)
      throws ReflectiveOperationException {
    for (Method method : target.getClass().getMethods()) {
      if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
        Class<?>[] types = method.getParameterTypes();
        if (IntStream.range(0, types.length)
            .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(arguments[i]))) {
          return method.invoke(target, arguments);
        }
      }
    }
    throw new NoSuchMethodException(target.getClass().getName() + "." + name);
  }

  private boolean has(String name) {
    try {
      Class.forName(root + name, false, loader);
      return true;
    } catch (ClassNotFoundException | LinkageError _) {
      return false;
    }
  }

  private Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName(root + name, true, loader);
  }
}
