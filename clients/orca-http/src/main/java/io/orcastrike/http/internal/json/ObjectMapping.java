package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.json.Jackson.Source;
import io.orcastrike.http.internal.json.Jackson.UnfitException;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The built-in mapper. It gives each value, as a whole, to the first Jackson that has no
 * {@linkplain Jackson#objection objection} to a class in it:
 *
 * <ol>
 *   <li>the test's Jackson 3;
 *   <li>the test's Jackson 2;
 *   <li>Orca's private copy;
 *   <li>a Jackson that is old, relocated, or only lent to the test.
 * </ol>
 *
 * <p>Its caches refer to a test's classes, so each client has its own, and shares none with the
 * rest of the process.
 *
 * <p>Safe for use by many threads.
 */
public final class ObjectMapping {
  /**
   * Has the test's Jackson for classes of the JDK, such as a {@code Locale} or an {@code Optional}.
   */
  private final @Nullable ClassLoader context = Thread.currentThread().getContextClassLoader();

  private final Map<Class<?>, List<Supplier<Jackson>>> orders = new ConcurrentHashMap<>();
  private final Map<Place, Optional<TestJackson>> ofTests = new ConcurrentHashMap<>();
  private volatile @Nullable PrivateJackson copy;

  /** Where a Jackson may be, such as below the package {@code "tools.jackson."} of a loader. */
  private record Place(ClassLoader loader, String root) {}

  /**
   * Returns an object as JSON in UTF-8.
   *
   * @throws JsonException if it cannot be written
   */
  public byte[] write(Object value) {
    return convert(value.getClass(), jackson -> jackson.write(value));
  }

  /**
   * Returns the object that a JSON text describes.
   *
   * @throws JsonException if the text does not fit the type
   */
  public <T> @Nullable T read(String json, Class<T> type) {
    byte[] bytes = json.getBytes(UTF_8);
    return read(new Source(bytes, 0, bytes.length, true), type);
  }

  <T> @Nullable T read(Source json, Class<T> type) {
    return this.<@Nullable T>convert(type, jackson -> jackson.read(json, type));
  }

  /** A class that no field declares, such as a subclass, shows only during the conversion. */
  private <T extends @Nullable Object> T convert(Class<?> type, Function<Jackson, T> conversion) {
    List<Supplier<Jackson>> order = orders.get(type);
    if (order == null) {
      order = orderFor(type);
      orders.put(type, order);
    }
    Set<String> objections = Set.of();
    for (Supplier<Jackson> each : order) {
      try {
        return conversion.apply(each.get());
      } catch (UnfitException e) {
        objections = new LinkedHashSet<>(objections);
        objections.add(String.valueOf(e.getMessage()));
      }
    }
    throw new JsonException("", String.join("; ", objections));
  }

  /** Puts the first Jackson in front that fits all declared classes, even those of null fields. */
  private List<Supplier<Jackson>> orderFor(Class<?> type) {
    Class<?> element = type.isArray() ? type.componentType() : type;
    ClassLoader loader = Classes.isOfTest(element) ? element.getClassLoader() : context;
    if (loader == null || isScalar(element)) {
      return List.of(this::copy);
    }
    Set<Class<?>> classes = Classes.within(type);
    List<TestJackson> found =
        roots(classes)
            .map(root -> new Place(loader, root))
            .flatMap(
                place ->
                    ofTests
                        .computeIfAbsent(place, _ -> TestJackson.find(loader, place.root()))
                        .stream())
            .toList();
    List<Supplier<Jackson>> order = new ArrayList<>();
    found.stream().filter(TestJackson::isPreferred).forEach(each -> order.add(() -> each));
    order.add(this::copy);
    found.stream().filter(each -> !each.isPreferred()).forEach(each -> order.add(() -> each));
    for (int i = 0; i < order.size(); i++) {
      Jackson candidate = order.get(i).get();
      if (classes.stream().allMatch(each -> candidate.objection(each).isEmpty())) {
        order.addFirst(order.remove(i));
        break;
      }
    }
    return List.copyOf(order);
  }

  /** Every Jackson converts these alike. */
  private static boolean isScalar(Class<?> type) {
    return type.isPrimitive()
        || type == String.class
        || type == Boolean.class
        || (Number.class.isAssignableFrom(type) && !Classes.isOfTest(type));
  }

  /** Returns the packages of Jackson 3 and 2, and of any relocated one that the classes use. */
  private static Stream<String> roots(Set<Class<?>> classes) {
    Stream<String> used =
        classes.stream()
            .flatMap(
                type ->
                    Stream.<Class<?>>concat(
                        Stream.of(type),
                        Classes.annotations(type).stream().map(Annotation::annotationType)))
            .flatMap(type -> AnnotationTranslator.foreignBase(type).stream())
            .map(base -> base.getName().substring(0, base.getName().lastIndexOf("databind.")));
    return Stream.concat(Stream.of(TestJackson.VERSION_3, TestJackson.VERSION_2), used).distinct();
  }

  private PrivateJackson copy() {
    PrivateJackson known = copy;
    if (known == null) {
      known = new PrivateJackson(); // threads that race make one each, which does no harm
      copy = known;
    }
    return known;
  }
}
