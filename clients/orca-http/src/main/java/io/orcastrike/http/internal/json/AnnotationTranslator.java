package io.orcastrike.http.internal.json;

import io.orcastrike.http.internal.json.Jackson.UnfitException;
import io.orcastrike.shaded.jackson.databind.util.ClassUtil;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the annotations of a test's Jackson into those of Orca's private one, by name. The
 * test's may be of any version, or relocated.
 */
final class AnnotationTranslator {
  private static final Pattern JACKSON =
      Pattern.compile("^.*?\\b(com\\.fasterxml|tools)\\.jackson\\.");
  private static final String OURS = "io.orcastrike.shaded.jackson.";

  private AnnotationTranslator() {}

  /** Returns the name that a class would have in Orca's Jackson. */
  static String ourName(Class<?> type) {
    return ourName(type.getName());
  }

  static String ourName(String className) {
    return JACKSON.matcher(className).replaceFirst(OURS);
  }

  /** Tells whether a class belongs to a Jackson other than Orca's. */
  static boolean isForeign(Class<?> type) {
    return JACKSON.matcher(type.getName()).find();
  }

  /** Tells whether another Jackson's annotation affects JSON, unlike those for XML, for example. */
  static boolean isForeign(Annotation annotation) {
    String name = ourName(annotation.annotationType());
    return (name.startsWith(OURS + "annotation.") || name.startsWith(OURS + "databind."))
        && isForeign(annotation.annotationType());
  }

  /** Returns the class of another Jackson that a type is or extends. */
  static Optional<Class<?>> foreignBase(Class<?> type) {
    return hierarchy(type)
        .filter(each -> isForeign(each) && ourName(each).startsWith(OURS + "databind."))
        .findFirst();
  }

  /** Returns a type and all its supertypes. */
  static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.concat(Stream.of(type), ClassUtil.findRawSuperTypes(type, null, false).stream());
  }

  /**
   * Returns the same annotation of Orca's Jackson.
   *
   * @throws UnfitException if it needs code of its own Jackson
   * @throws IllegalArgumentException if anything else would be lost
   */
  static Annotation translate(Annotation foreign) {
    Class<?> type = counterpart(foreign.annotationType());
    if (type == null) {
      throw untranslatable(foreign, foreign.annotationType());
    }
    Map<String, Object> values = new HashMap<>();
    for (Method attribute : foreign.annotationType().getDeclaredMethods()) {
      try {
        Object value = attribute.invoke(foreign);
        if (!Objects.deepEquals(value, attribute.getDefaultValue())) {
          Class<?> wanted = type.getMethod(attribute.getName()).getReturnType();
          values.put(attribute.getName(), translate(value, wanted, foreign));
        }
      } catch (ReflectiveOperationException _) {
        throw untranslatable(foreign, foreign.annotationType());
      }
    }
    InvocationHandler handler =
        (_, method, arguments) ->
            switch (method.getName()) {
              case "annotationType" -> type;
              case "equals", "hashCode", "toString" -> method.invoke(values, arguments);
              default -> values.getOrDefault(method.getName(), method.getDefaultValue());
            };
    return (Annotation)
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  private static Object translate(Object value, Class<?> wanted, Annotation within)
      throws ReflectiveOperationException {
    return switch (value) {
      case Annotation nested -> translate(nested);
      case Enum<?> constant -> wanted.getField(constant.name()).get(null);
      case Class<?> type -> translate(type, within);
      case Object[] array -> {
        Object[] copy = (Object[]) Array.newInstance(wanted.componentType(), array.length);
        for (int i = 0; i < array.length; i++) {
          copy[i] = translate(array[i], wanted.componentType(), within);
        }
        yield copy;
      }
      default -> value;
    };
  }

  private static Class<?> translate(Class<?> type, Annotation within) {
    Class<?> ours = isForeign(type) ? counterpart(type) : null;
    if (ours != null) {
      return ours;
    }
    Optional<Class<?>> base = foreignBase(type);
    if (base.isPresent()) { // such as a serializer that the author wrote
      throw untranslatable(within, base.get());
    }
    return type;
  }

  private static @Nullable Class<?> counterpart(Class<?> type) {
    return Classes.find(ourName(type), AnnotationTranslator.class.getClassLoader());
  }

  /** Returns the error for an annotation to which a class of the other Jackson is an obstacle. */
  private static RuntimeException untranslatable(Annotation annotation, Class<?> obstacle) {
    return foreignBase(obstacle).isPresent()
        ? new UnfitException(annotation + " needs the Jackson that it belongs to")
        : new IllegalArgumentException(
            "the built-in mapper cannot apply %s; set your own with HttpBuilder.jsonCodec(...)"
                .formatted(annotation));
  }
}
