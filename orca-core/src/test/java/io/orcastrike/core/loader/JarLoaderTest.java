package io.orcastrike.core.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JarLoaderTest {
  private static final String SHOP =
      "package shop; " + Compiled.test("public class Shop implements LoadTest", "");

  @TempDir Path folder;

  @Test
  void loadsTestFromJar() throws Exception {
    Path jar = Compiled.jar(folder, Map.of("shop/Shop.java", SHOP));
    for (String test : new String[] {"" + jar, jar + "#shop.Shop", jar + ":shop.Shop"}) {
      TestBundle found = new JarLoader().find(test);
      assertThat(found.address()).isEqualTo(test);
      try (LoadedBundle loaded = found.open()) {
        assertThat(loaded.test().getClass().getName()).isEqualTo("shop.Shop");
        assertThat(found.lock()).extracting(file -> file.name()).containsExactly("test.jar");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "package shop;"})
  void enablesTheAssertionsOfATestButNotOfItsLibraries(String declaration) throws Exception {
    String test =
        Compiled.test(
            "public class Shop implements LoadTest, Runnable",
            "public void run() { library.Stock.count(); Rules.check(); }");
    String rules = "class Rules { static void check() { assert false : \"of the test\"; } }";
    String library =
        "package library; public class Stock { public static void count() { assert false; } }";
    Path jar =
        Compiled.jar(
            folder, Map.of("Shop.java", declaration + test + rules, "Stock.java", library));
    try (LoadedBundle loaded = new JarLoader().load(jar.toString())) {
      // As in a JVM without -ea, for the classes that are not yet initialized.
      loaded.classLoader().setDefaultAssertionStatus(false);

      assertThatThrownBy(((Runnable) loaded.test())::run).hasMessage("of the test");
    }
  }

  @Test
  void registersJdbcDriversOfEachLoadedTestUntilItIsClosed() throws Exception {
    String driver =
        """
        import java.sql.*;
        import java.util.*;
        public class Db implements Driver {
          static {
            try {
              DriverManager.registerDriver(new Db());
            } catch (SQLException e) {
              throw new IllegalStateException(e);
            }
          }
          public boolean acceptsURL(String url) { return url.equals("jdbc:db"); }
          public Connection connect(String url, Properties info) { return null; }
          public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) { return null; }
          public int getMajorVersion() { return 1; }
          public int getMinorVersion() { return 0; }
          public boolean jdbcCompliant() { return false; }
          public java.util.logging.Logger getParentLogger() { return null; }
        }
        """;
    String test =
        Compiled.test(
            "public class Shop implements LoadTest, java.util.concurrent.Callable<Object>",
            "public Object call() throws Exception {"
                + " return java.sql.DriverManager.getDriver(\"jdbc:db\"); }");
    Path jar =
        new Jar()
            .with("", Compiled.folder(folder, Map.of("Db.java", driver, "Shop.java", test)))
            .with("META-INF/services/java.sql.Driver", "Db")
            .write(folder.resolve("jdbc.jar"));

    for (int i = 0; i < 2; i++) {
      Callable<?> findDriver;
      try (LoadedBundle loaded = new JarLoader().load(jar.toString())) {
        findDriver = (Callable<?>) loaded.test();
        assertThat(findDriver.call().getClass().getClassLoader()).isSameAs(loaded.classLoader());
      }
      assertThatThrownBy(findDriver::call).hasMessage("No suitable driver");
    }
  }

  @Test
  void rejectsInvalidJar() throws Exception {
    Path file = Files.writeString(folder.resolve("no.jar"), "I am no jar.");
    assertThatThrownBy(() -> new JarLoader().load(file.toString()))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("not a valid jar file")
        .hasMessageContaining("where: " + file)
        .hasMessageContaining("try: jar tf");
  }

  @Test
  void detectsSpringBootJar() throws Exception {
    Path jar =
        new Jar().with("BOOT-INF/classes/shop/Shop.class", "").write(folder.resolve("b.jar"));
    for (String test : new String[] {jar.toString(), jar + "#shop.Shop"}) {
      assertThatThrownBy(() -> new JarLoader().load(test))
          .isInstanceOf(TestNotFoundException.class)
          .hasMessageContaining("a Spring Boot executable jar")
          .hasMessageContaining("try: use the plain jar instead");
    }
  }

  @Test
  void rejectsMissingFile() {
    Path file = folder.resolve("gone.jar");
    assertThatThrownBy(() -> new JarLoader().load(file.toString()))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("no such file")
        .hasMessageContaining("try: ls " + folder);
  }
}
