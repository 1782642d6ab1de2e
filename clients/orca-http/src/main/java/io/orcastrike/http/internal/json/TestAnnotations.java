package io.orcastrike.http.internal.json;

import io.orcastrike.http.internal.json.Jackson.UnfitException;
import io.orcastrike.shaded.jackson.annotation.JacksonAnnotationsInside;
import io.orcastrike.shaded.jackson.databind.cfg.MapperConfig;
import io.orcastrike.shaded.jackson.databind.introspect.Annotated;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedClass;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedField;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedMember;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotationMap;
import io.orcastrike.shaded.jackson.databind.introspect.JacksonAnnotationIntrospector;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets Orca's private Jackson see the annotations of a test's Jackson 2 or 3. A class that needs
 * code written for the test's Jackson, such as a custom serializer or the Kotlin module, is
 * rejected. No annotation is ignored: it applies, or mapping fails.
 *
 * <p>Safe for use by many threads.
 */
final class TestAnnotations extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  /** How a class file names an annotation of Jackson. */
  private static final Pattern DESCRIPTOR =
      Pattern.compile("(?<=L)(com/fasterxml|tools)/jackson/(databind/)?annotation/\\w+(?=;)");

  @Override
  protected <A extends Annotation> @Nullable A _findAnnotation(Annotated on, Class<A> type) {
    A ours = on.getAnnotation(type);
    if (ours != null) {
      return ours;
    }
    return annotations(on)
        .filter(each -> is(each, type))
        .findFirst()
        .map(each -> type.cast(type.isInstance(each) ? each : AnnotationTranslator.translate(each)))
        .orElse(null);
  }

  @Override
  protected boolean _hasAnnotation(Annotated on, Class<? extends Annotation> type) {
    return _findAnnotation(on, type) != null;
  }

  @Override
  protected boolean _hasOneOf(Annotated on, Class<? extends Annotation>[] types) {
    return Stream.of(types).anyMatch(type -> _hasAnnotation(on, type));
  }

  @Override
  public boolean isAnnotationBundle(Annotation annotation) {
    return Stream.of(annotation.annotationType().getAnnotations())
        .anyMatch(each -> is(each, JacksonAnnotationsInside.class));
  }

  @Override
  public String[] findEnumValues(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
    return super.findEnumValues(config, withTranslatedConstants(type), values, names);
  }

  @Override
  public void findEnumAliases(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[][] aliases) {
    super.findEnumAliases(config, withTranslatedConstants(type), values, aliases);
  }

  /** Jackson reads the annotations of enum constants without {@link #_findAnnotation}. */
  private AnnotatedClass withTranslatedConstants(AnnotatedClass type) {
    for (AnnotatedField constant : type.fields()) {
      for (Annotation each :
          annotations(constant).filter(AnnotationTranslator::isForeign).toList()) {
        constant.getAllAnnotations().addIfNotPresent(AnnotationTranslator.translate(each));
      }
    }
    return type;
  }

  @Override
  public @Nullable Object findSerializer(Annotated on) {
    requireFit(on);
    return super.findSerializer(on);
  }

  @Override
  public @Nullable Object findDeserializer(Annotated on) {
    requireFit(on);
    return super.findDeserializer(on);
  }

  private static void requireFit(Annotated on) {
    if (on instanceof AnnotatedClass) {
      Class<?> type = on.getRawType();
      Optional<String> objection = objection(type);
      if (objection.isPresent()) {
        throw new UnfitException(objection.get());
      }
      Set<Annotation> annotations = Classes.annotations(type);
      // The test's own annotations may bundle those of Jackson.
      Stream.concat(
              AnnotationTranslator.hierarchy(type),
              annotations.stream()
                  .map(Annotation::annotationType)
                  .filter(each -> !AnnotationTranslator.isForeign(each)))
          .distinct()
          .forEach(TestAnnotations::requireAnnotationClasses);
      annotations.stream()
          .filter(AnnotationTranslator::isForeign)
          .forEach(AnnotationTranslator::translate);
    }
  }

  /** Returns why a class needs the test's own Jackson, if it does. */
  static Optional<String> objection(Class<?> type) {
    if (AnnotationTranslator.foreignBase(type).isPresent()) { // such as a JsonNode
      return Optional.of(type.getName() + " needs the Jackson that it belongs to");
    }
    for (Annotation each : Classes.annotations(type)) {
      try {
        if (AnnotationTranslator.isForeign(each)) {
          AnnotationTranslator.translate(each);
        }
      } catch (UnfitException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      } catch (IllegalArgumentException _) {
        // No other Jackson is known to help, so converting the class reports it.
      }
    }
    return Classes.withoutKotlin(type);
  }

  /**
   * The JVM silently drops annotations whose classes are missing. If a class has an annotation for
   * both versions of Jackson, one is enough.
   */
  private static void requireAnnotationClasses(Class<?> type) {
    List<String> names =
        DESCRIPTOR
            .matcher(classFile(type))
            .results()
            .map(each -> each.group().replace('/', '.'))
            .toList();
    List<String> present =
        names.stream()
            .filter(name -> Classes.find(name, type.getClassLoader()) != null)
            .map(AnnotationTranslator::ourName)
            .toList();
    for (String name : names) {
      if (!present.contains(AnnotationTranslator.ourName(name))) {
        throw new IllegalArgumentException(
            "%s has the annotation @%s; add %s.core:jackson-%s to the test's libraries"
                .formatted(
                    type.getName(),
                    name,
                    name.startsWith("tools.") ? "tools.jackson" : "com.fasterxml.jackson",
                    name.contains(".databind.") ? "databind" : "annotations"));
      }
    }
  }

  /**
   * Returns a character for each byte of a class file, or none if it is the JDK's or has no file.
   */
  private static String classFile(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    String file = type.getName().replace('.', '/') + ".class";
    try (InputStream in = loader == null ? null : loader.getResourceAsStream(file)) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read class " + type.getName(), e);
    }
  }

  /** Returns the annotations, inherited and bundled ones included, the most specific first. */
  private Stream<Annotation> annotations(Annotated on) {
    if (on instanceof AnnotatedMember member) {
      AnnotationMap all = member.getAllAnnotations();
      return all == null
          ? Stream.empty()
          : StreamSupport.stream(all.annotations().spliterator(), false);
    }
    Set<Annotation> all = new LinkedHashSet<>();
    AnnotationTranslator.hierarchy(on.getRawType()).forEach(type -> collect(type, all));
    return all.stream();
  }

  private void collect(Class<?> type, Set<Annotation> all) {
    List<Annotation> added = Stream.of(type.getDeclaredAnnotations()).filter(all::add).toList();
    added.stream()
        .filter(this::isAnnotationBundle)
        .forEach(each -> collect(each.annotationType(), all));
  }

  private static boolean is(Annotation annotation, Class<?> ours) {
    return AnnotationTranslator.ourName(annotation.annotationType()).equals(ours.getName());
  }
}
