package io.orcastrike.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract tests for a {@link io.orcastrike.spi.TestLoader} that gives each test its own class
 * loader. Extend this class and add loader-specific tests, such as fetching files and reporting
 * failures.
 *
 * <p>Implement {@link #offer}, which receives a test's source file, a folder with its classes and a
 * resource, and a library jar that it needs. It puts them where the loader looks, such as into a
 * repository as an artifact with a dependency, and returns the argument for {@code find}. {@link
 * #loader} returns loaders that all look there.
 *
 * <pre>{@code
 * class JarLoaderContractTest extends TestLoaderContract {
 *   @Override
 *   protected TestLoader loader() {
 *     return new JarLoader();
 *   }
 *
 *   @Override
 *   protected String offer(SampleTestFiles test) throws IOException {
 *     return ... // a jar of test.classes() whose manifest names test.library()
 *   }
 *
 *   @Override
 *   protected String unknown() {
 *     return "gone.jar";
 *   }
 * }
 * }</pre>
 *
 * <p>The contract observes the test through system properties, the only state they share.
 * Subclasses must not run in parallel in one JVM.
 */
@Experimental
public abstract class TestLoaderContract extends BasicLoaderContract {
  @TempDir Path offers;
  private SampleTestFiles offered;
  private String test = "";

  /**
   * Puts a test where the loader finds it, replacing any earlier test with the same name. The main
   * file holds only the test's classes and resource.
   *
   * @return the address to pass to the loader
   */
  protected abstract String offer(SampleTestFiles test) throws Exception;

  /** Returns a plausible address of a test that does not exist. */
  protected abstract String unknown() throws Exception;

  @Override
  protected final String test() {
    return test;
  }

  @BeforeEach
  void offerOne() throws Exception {
    System.clearProperty(SampleTestFiles.CALLS);
    offered = SampleTestFiles.compile(offers.resolve("one"), "first");
    test = offer(offered);
  }

  @AfterEach
  void forget() {
    System.clearProperty(SampleTestFiles.CALLS);
  }

  private static List<String> calls() {
    return System.getProperty(SampleTestFiles.CALLS, "").lines().toList();
  }

  private List<LockedFile> lock(String address) throws Exception {
    try (TestBundle found = loader().find(address)) {
      return found.lock();
    }
  }

  @Test
  void findRunsNoTestCode() throws Exception {
    try (TestBundle found = loader().find(test)) {
      assertThat(calls()).isEmpty();
      try (LoadedBundle loaded = found.open()) {
        assertThat(loaded.test()).isNotNull();
        assertThat(calls()).containsExactly("class", "constructor");
      }
    }
  }

  @Test
  void constructsTestWithItsContextClassLoader() throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (LoadedBundle loaded = loader().load(test)) {
      assertThat(loaded.test()).isNotNull();
      assertThat(calls()).noneMatch(call -> call.contains("context"));
    }
    assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
  }

  @Test
  void lockListsEachFileWithDigest() throws Exception {
    List<LockedFile> lock = lock(test);
    assertThat(lock).hasSizeGreaterThanOrEqualTo(2);
    assertThat(lock).allSatisfy(file -> assertThat(file.sha256()).matches("[0-9a-f]{64}"));
    assertThat(lock(test)).isEqualTo(lock);
  }

  @Test
  void lockChangesWithTestContent() throws Exception {
    List<LockedFile> before = lock(test);
    String changed = offer(SampleTestFiles.compile(offers.resolve("two"), "second"));
    assertThat(lock(changed)).isNotEqualTo(before);
    try (LoadedBundle loaded = loader().load(changed)) {
      assertThat(loaded.test().toString()).isEqualTo("second with library of second");
    }
  }

  @Test
  void isolatesClassesOnEachOpen() throws Exception {
    try (TestBundle found = loader().find(test);
        LoadedBundle one = found.open();
        LoadedBundle other = found.open()) {
      for (String name : List.of(SampleTestFiles.CLASS, SampleTestFiles.LIBRARY_CLASS)) {
        assertThat(one.classLoader().loadClass(name))
            .isNotSameAs(other.classLoader().loadClass(name));
      }
    }
  }

  @Test
  void exposesLibraryAndResourceToTest() throws Exception {
    try (LoadedBundle loaded = loader().load(test)) {
      assertThat(loaded.test().toString()).isEqualTo("first with library of first");
      assertThat(text(loaded, SampleTestFiles.RESOURCE)).isEqualTo("word\nfirst\n");
      assertThat(loaded.classLoader().getResources(SampleTestFiles.RESOURCE).hasMoreElements())
          .isTrue();
      assertThat(text(loaded, SampleTestFiles.LIBRARY_RESOURCE)).isEqualTo("first");
    }
  }

  private static String text(LoadedBundle loaded, String resource) throws IOException {
    try (InputStream in = loaded.classLoader().getResourceAsStream(resource)) {
      assertThat(in).as(resource).isNotNull();
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void sharesApiAndLoggingClasses() throws Exception {
    try (LoadedBundle loaded = loader().load(test)) {
      assertThat(loaded.classLoader().loadClass(LoadTest.class.getName())).isSameAs(LoadTest.class);
      assertThat(loaded.classLoader().loadClass("org.slf4j.Logger"))
          .isSameAs(Class.forName("org.slf4j.Logger"));
    }
  }

  @Test
  void hidesOtherHostClasses() throws Exception {
    try (LoadedBundle loaded = loader().load(test)) {
      ClassLoader tests = loaded.classLoader();
      for (Class<?> hidden : List.of(Orca.class, Test.class, TestLoaderContract.class)) {
        assertThatThrownBy(() -> tests.loadClass(hidden.getName()))
            .isInstanceOf(ClassNotFoundException.class);
        assertThat(tests.getResource(hidden.getName().replace('.', '/') + ".class")).isNull();
      }
    }
  }

  @Test
  void closeStopsClassLoading() throws Exception {
    LoadedBundle loaded = loader().load(test);
    InputStream open = loaded.classLoader().getResourceAsStream(SampleTestFiles.LIBRARY_RESOURCE);
    loaded.close();
    ThrowingCallable late = () -> loaded.classLoader().loadClass(SampleTestFiles.LIBRARY_UNUSED);
    assertThatThrownBy(late).isInstanceOf(ClassNotFoundException.class);
    assertThatThrownBy(open::readAllBytes).isInstanceOf(IOException.class);
  }

  @Test
  void closingOneLeavesOthersOpen() throws Exception {
    try (TestBundle found = loader().find(test);
        LoadedBundle open = found.open()) {
      found.open().close();
      assertThat(text(open, SampleTestFiles.LIBRARY_RESOURCE)).isEqualTo("first");
      assertThat(open.classLoader().loadClass(SampleTestFiles.LIBRARY_UNUSED)).isNotNull();
    }
  }

  @Test
  void explainsUnknownTest() throws Exception {
    String unknown = unknown();
    assertThatThrownBy(() -> loader().load(unknown))
        .isInstanceOf(TestNotFoundException.class)
        .message()
        .matches("(?s)\\S.*\n  where: \\S.*\n  likely cause: \\S.*\n  try: \\S.*");
  }
}
