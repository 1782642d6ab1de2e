package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds a test's class in its files and instantiates it. */
record TestInstantiator(
    TestFiles files, String address, TestClassLoader loader, TestClassScanner candidates) {
  private static final int MAX_NAMES = 10;

  /** Returns the test's class, without running any of its code. */
  Class<?> requireClass() throws TestNotFoundException, IOException {
    Class<?> found =
        named(fullName(files.className().isPresent() ? files.className().get() : only()));
    checkType(found);
    return found;
  }

  LoadTest make() throws TestNotFoundException, IOException {
    Class<?> found = requireClass();
    // As under JUnit, or a violated assert would pass. The test's libraries keep theirs off.
    String name = found.getPackageName();
    loader.setPackageAssertionStatus(name.isEmpty() ? null : name, true);
    return TestCodeRunner.here(loader, () -> make(found));
  }

  private LoadTest make(Class<?> found) throws TestNotFoundException {
    try {
      return (LoadTest) found.getConstructor().newInstance();
    } catch (NoSuchMethodException e) {
      throw notFound(
          "class %s has no public no-argument constructor".formatted(found.getName()),
          "each drone instantiates the test and cannot pass constructor arguments",
          "add \"public %s() {}\" and read values from Parameters".formatted(found.getSimpleName()),
          e);
    } catch (InvocationTargetException e) {
      Throwable thrown = e.getCause() == null ? e : e.getCause();
      throw thrown instanceof NoClassDefFoundError
          ? unlinked(found.getName(), thrown)
          : constructorThrew(found, thrown);
    } catch (ReflectiveOperationException | LinkageError | SecurityException e) {
      throw unlinked(found.getName(), e);
    }
  }

  /** Expands the simple name of a test. Any other name is returned as it is. */
  private String fullName(String name) throws TestNotFoundException, IOException {
    if (name.contains(".") || candidates.classes().contains(name)) {
      return name;
    }
    List<String> matches =
        candidates.tests().stream()
            .filter(test -> test.endsWith("." + name) || test.endsWith("$" + name))
            .toList();
    if (matches.size() > 1) {
      throw notFound(
          "%s load tests are named %s; specify the full class name".formatted(matches.size(), name),
          "the name matches " + some(matches),
          address(matches.getFirst()),
          null);
    }
    return matches.isEmpty() ? name : matches.getFirst();
  }

  private Class<?> named(String name) throws TestNotFoundException, IOException {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      if (e.getCause() instanceof IOException unreadable) {
        throw unreadable;
      }
      if (HostLibrary.isOfOrca(name)) {
        throw notFound(
            "class %s is in one of Orca's packages".formatted(name),
            "a test cannot add classes to Orca's modules",
            "move it to a package of your own",
            e);
      }
      checkUnpacked();
      List<String> tests = candidates.tests();
      throw notFound(
          "class not found: %s".formatted(name),
          tests.isEmpty()
              ? "the wrong file: it contains no load tests"
              : "a typo in the name; available load tests: " + some(tests),
          tests.isEmpty() ? "another file" : address(tests.get(0)),
          e);
    } catch (LinkageError | SecurityException e) {
      throw unlinked(name, e);
    }
  }

  private String only() throws TestNotFoundException, IOException {
    List<String> tests = candidates.offered();
    if (tests.size() == 1) {
      return tests.get(0);
    }
    if (!tests.isEmpty()) {
      throw notFound(
          "found %s load tests; specify which one to run".formatted(tests.size()),
          "the file contains several tests: " + some(tests),
          address(tests.get(0)),
          null);
    }
    checkUnpacked();
    int classes = candidates.classes().size();
    if (classes == 0 && files.isFolder()) {
      throw notFound(
          "no classes found in this folder",
          "it is not a Maven module (it has no pom.xml), or it was not compiled",
          "ls " + files.main().toAbsolutePath(),
          null);
    }
    throw notFound(
        classes == 1
            ? "its only class is not a load test"
            : String.format(Locale.ROOT, "none of the %,d classes is a load test", classes),
        "the class does not implement %s, or is not public".formatted(LoadTest.class.getName()),
        "declare it \"public final class MyTest implements LoadTest\"",
        null);
  }

  /** Rejects repackaged Spring Boot jars, which only Spring Boot's own loader can read. */
  private void checkUnpacked() throws TestNotFoundException {
    if (candidates.classes().stream().anyMatch(name -> name.startsWith("BOOT-INF."))) {
      throw notFound(
          "this is a Spring Boot executable jar, with its classes in BOOT-INF/",
          "it was built by spring-boot:repackage or bootJar",
          "use the plain jar instead: *.jar.original (Maven) or *-plain.jar (Gradle)",
          null);
    }
  }

  private void checkType(Class<?> type) throws TestNotFoundException, IOException {
    String name = type.getName();
    if (!LoadTest.class.isAssignableFrom(type)) {
      List<String> tests = candidates.tests();
      throw notFound(
          "class %s is not a load test".formatted(name),
          "it does not implement %s".formatted(LoadTest.class.getName())
              + (tests.isEmpty() ? "" : "; available load tests: " + some(tests)),
          tests.isEmpty()
              ? "declare it \"public final class %s implements LoadTest\""
                  .formatted(type.getSimpleName())
              : address(tests.get(0)),
          null);
    }
    if (!TestClassScanner.isInstantiable(type)) {
      throw notFound(
          "cannot instantiate class %s".formatted(name),
          "it is abstract or not public",
          "declare it \"public final class %s implements LoadTest\""
              .formatted(type.getSimpleName()),
          null);
    }
  }

  private TestNotFoundException constructorThrew(Class<?> type, Throwable thrown) {
    String place = "";
    for (StackTraceElement frame : thrown.getStackTrace()) {
      if (frame.getClassName().equals(type.getName())) {
        place = " (%s:%s)".formatted(frame.getFileName(), frame.getLineNumber());
        break;
      }
    }
    return notFound(
        "the constructor of %s threw %s%s".formatted(type.getName(), thrown, place),
        "it does work that belongs in prepare()",
        "move that work to prepare(DroneContext)",
        thrown);
  }

  private TestNotFoundException unlinked(String name, Throwable thrown) {
    // The JVM's message for a class that it cannot find is the name of that class.
    MissingModule missing =
        thrown instanceof NoClassDefFoundError
            ? loader.missingModuleOf(String.valueOf(thrown.getMessage()).replace('/', '.'))
            : null;
    if (missing != null) {
      return notFound(
          "class %s needs %s".formatted(name, missing.needed()),
          "a test gets Orca's modules only from the application that loads it",
          missing.remedy(),
          thrown);
    }
    if (thrown instanceof UnsupportedClassVersionError) {
      return notFound(
          "cannot load class %s: %s".formatted(name, thrown.getMessage()),
          "the test was built with a newer JDK; for a .java file, that is the leader's JDK",
          "upgrade Java here, or compile with --release 25; for a .java file, run the leader on"
              + " Java 25",
          thrown);
    }
    boolean untrusted = thrown instanceof SecurityException;
    return notFound(
        "cannot load class %s: %s".formatted(name, thrown),
        untrusted
            ? "a jar was modified after it was signed or sealed"
            : "a required library is neither in the jar nor on its manifest's Class-Path",
        untrusted
            ? "rebuild the jar"
            : "with Maven, run the module folder; with Gradle, list the libraries in the manifest",
        thrown);
  }

  private TestNotFoundException notFound(
      String what, String cause, String remedy, @Nullable Throwable thrown) {
    return TestNotFoundException.of(
        what, files.coordinates().orElse(files.main().toString()), cause, remedy, thrown);
  }

  private String address(String className) {
    return files.addressOf(className, address);
  }

  private static String some(List<String> names) {
    return Formats.list(names, ", ", MAX_NAMES);
  }
}
