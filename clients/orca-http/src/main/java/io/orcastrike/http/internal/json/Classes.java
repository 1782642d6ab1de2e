package io.orcastrike.http.internal.json;

import io.orcastrike.api.Row;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the declaration of a class says about the Jackson that can convert it. */
final class Classes {
  private Classes() {}

  /** Returns a class without initializing it, or null if the loader has none of that name. */
  static @Nullable Class<?> find(String name, @Nullable ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException _) {
      return null;
    }
  }

  /** Tells whether a class belongs to the test or its libraries, and not to the JDK or the API. */
  static boolean isOfTest(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader != null
        && !loader.equals(ClassLoader.getPlatformClassLoader())
        && !type.getPackageName().equals(Row.class.getPackageName());
  }

  /** Returns a class, and those that its fields declare, at any depth. */
  static Set<Class<?>> within(Class<?> type) {
    Set<Class<?>> found = new LinkedHashSet<>();
    collect(type, found);
    return found;
  }

  private static void collect(@Nullable Type type, Set<Class<?>> found) {
    switch (type) {
      case Class<?> array when array.isArray() -> collect(array.componentType(), found);
      case Class<?> plain -> {
        if (found.add(plain) && isOfTest(plain) && !AnnotationTranslator.isForeign(plain)) {
          collectFields(plain, found);
        }
      }
      case ParameterizedType generic -> {
        collect(generic.getRawType(), found);
        Stream.of(generic.getActualTypeArguments()).forEach(each -> collect(each, found));
      }
      case GenericArrayType array -> collect(array.getGenericComponentType(), found);
      case WildcardType wildcard -> collect(wildcard.getUpperBounds()[0], found);
      case null, default -> {}
    }
  }

  private static void collectFields(Class<?> type, Set<Class<?>> found) {
    try {
      annotations(type); // so that a class whose members cannot be loaded is left out
      collect(type.getGenericSuperclass(), found);
      for (Field field : type.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          collect(field.getGenericType(), found);
        }
      }
    } catch (NoClassDefFoundError | TypeNotPresentException _) {
      found.remove(type); // it may be in an ignored field; otherwise Jackson reports it
    }
  }

  /** Returns the annotations of a class and its members, inherited and bundled ones included. */
  static Set<Annotation> annotations(Class<?> type) {
    Set<Annotation> found = new LinkedHashSet<>();
    AnnotationTranslator.hierarchy(type)
        .filter(Classes::isOfTest)
        .flatMap(Classes::parts)
        .forEach(part -> collectAnnotations(part, found));
    return found;
  }

  private static Stream<AnnotatedElement> parts(Class<?> type) {
    Stream<AnnotatedElement> callables =
        Stream.<Executable>concat(
                Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
            .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(each.getParameters())));
    return Stream.concat(
        Stream.concat(Stream.of(type), Stream.of(type.getDeclaredFields())), callables);
  }

  private static void collectAnnotations(AnnotatedElement on, Set<Annotation> found) {
    for (Annotation each : on.getDeclaredAnnotations()) {
      if (found.add(each) && !AnnotationTranslator.isForeign(each.annotationType())) {
        collectAnnotations(each.annotationType(), found);
      }
    }
  }

  /**
   * Returns the objection of a Jackson without the Kotlin module, which alone knows the property
   * names and the constructor. Kotlin's enums and containers work as Java's do.
   */
  static Optional<String> withoutKotlin(Class<?> type) {
    boolean needsModule =
        Stream.of(Enum.class, Collection.class, Map.class)
                .noneMatch(plain -> plain.isAssignableFrom(type))
            && Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    return needsModule
        ? Optional.of(
            "%s is a Kotlin class; add com.fasterxml.jackson.module:jackson-module-kotlin to the test's libraries"
                .formatted(type.getName()))
        : Optional.empty();
  }

  /** Tells whether the {@code toString()} of a map key shows no fields that should be ignored. */
  static boolean isPlainKey(Class<?> type) {
    return Enum.class.isAssignableFrom(type)
        || (type.getPackageName().startsWith("java.")
            && Stream.of(Collection.class, Map.class, Map.Entry.class, Optional.class)
                .noneMatch(container -> container.isAssignableFrom(type)));
  }
}
