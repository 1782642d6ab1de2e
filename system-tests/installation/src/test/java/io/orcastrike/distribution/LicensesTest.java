package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the folder {@code licenses} with the jars that are really in {@code lib}. */
@Tag("slow")
class LicensesTest {
  private static final Path BUILD = Checkout.file("distribution/target");

  /** One text serves all libraries under these. */
  private static final Set<String> SHARED = Set.of("Apache-2.0", "EPL-2.0");

  /** These require each library's own copyright notice. MIT-0 requires nothing. */
  private static final Set<String> OWN = Set.of("BSD-2-Clause", "BSD-3-Clause", "MIT");

  /** The groups of the libraries that a RELOCATED.txt names. */
  private static final String RELOCATED =
      "io.netty|org.jctools|org.apache.maven(.resolver)?|org.codehaus.plexus|com.google.code.gson"
          + "|io.lettuce|redis.clients.authentication"
          + "|com.fasterxml.jackson.(core|datatype)";

  private static final String TEXT = "(?i)(?!.*(\\.class|/)$).*(licen[sc]e|notice|copying).*";
  private static final String NATIVE_LIBRARY = ".*\\.(so|dll|dylib|jnilib)";

  @Test
  void coversEveryJar() throws IOException {
    assertCovered(BUILD);
  }

  @Test
  void jarsGetTheLicenceOfTheCheckout() {
    assertThat(Checkout.file("distribution/in-every-jar/META-INF/LICENSE"))
        .hasSameBinaryContentAs(Checkout.file("LICENSE"));
  }

  @Test
  void noticesJarWithoutEntry(@TempDir Path home) throws IOException {
    Files.createDirectory(home.resolve("lib"));
    Files.copy(jars(BUILD).getFirst(), home.resolve("lib/stranger-1.0.jar"));
    Files.createDirectory(home.resolve("licenses"));
    Files.copy(BUILD.resolve("licenses/THIRD-PARTY.txt"), home.resolve("licenses/THIRD-PARTY.txt"));

    assertThatThrownBy(() -> assertCovered(home))
        .hasMessageContaining("stranger-1.0.jar has an entry");
  }

  /** Asserts that an installation has the licences and notices of all its jars. */
  static void assertCovered(Path home) throws IOException {
    assertThat(jars(home)).isNotEmpty();
    for (Path jar : jars(home)) {
      try (JarFile file = new JarFile(jar.toFile())) {
        List<String> entries = file.stream().map(JarEntry::getName).toList();
        String name = jar.getFileName().toString();
        if (name.startsWith("orca-")) {
          assertCarriesItsOwn(name, entries);
        } else {
          assertListed(name, entries, home.resolve("licenses"));
        }
      }
    }
  }

  private static List<Path> jars(Path home) throws IOException {
    try (Stream<Path> files = Files.walk(home.resolve("lib"))) {
      return files.filter(each -> each.toString().endsWith(".jar")).toList();
    }
  }

  /** Orca's jars are also published and copied without the folder. */
  private static void assertCarriesItsOwn(String jar, List<String> entries) {
    assertThat(entries).as(jar).contains("META-INF/LICENSE");
    if (entries.stream()
        .anyMatch(each -> each.matches("io/orcastrike/shaded/(redis/)?io/netty/.*"))) {
      assertThat(entries)
          .as(jar)
          .contains("META-INF/licenses/netty/NOTICE.txt", "META-INF/licenses/netty/LICENSES.txt");
    }
    if (entries.stream().anyMatch(each -> each.startsWith("io/orcastrike/shaded/redis/"))) {
      assertThat(entries)
          .as(jar)
          .contains(
              "META-INF/licenses/lettuce/RELOCATED.txt",
              "META-INF/licenses/lettuce/LICENSE.txt",
              "META-INF/licenses/redis.clients.authentication/LICENSE.txt");
    }
    if (entries.stream().anyMatch(each -> each.startsWith("io/orcastrike/shaded/org/"))) {
      assertThat(entries)
          .as(jar)
          .contains(
              "META-INF/NOTICE",
              "META-INF/licenses/maven/RELOCATED.txt",
              "META-INF/licenses/plexus/thoughtworks.TXT");
    }
    if (entries.stream().anyMatch(each -> each.startsWith("io/orcastrike/shaded/jackson/"))) {
      assertThat(entries)
          .as(jar)
          .contains(
              "META-INF/NOTICE",
              "META-INF/FastDoubleParser-LICENSE",
              "META-INF/licenses/RELOCATED.txt",
              "META-INF/licenses/de.siegmar/LICENSE.txt");
    }
    if (entries.stream().anyMatch(each -> each.matches(NATIVE_LIBRARY))) {
      assertThat(entries).as(jar).contains("META-INF/licenses/netty/LICENSE.boringssl.txt");
    }
    assertThat(entries)
        .as("libraries within %s", jar)
        .filteredOn(each -> each.startsWith("META-INF/maven/") && each.endsWith("/pom.xml"))
        .allMatch(each -> each.matches("META-INF/maven/(io.orcastrike|" + RELOCATED + ")/.*"));
  }

  private static void assertListed(String jar, List<String> entries, Path licenses)
      throws IOException {
    Matcher entry =
        Pattern.compile(
                "(?m)^" + Pattern.quote(jar) + "\\R  group: (.+)\\R  licence: (.+?)( or .*)?$")
            .matcher(Files.readString(licenses.resolve("THIRD-PARTY.txt")));
    assertThat(entry.find()).as("%s has an entry", jar).isTrue();
    Path ofGroup = licenses.resolve(entry.group(1));
    String license = entry.group(2);

    List<String> texts = entries.stream().filter(each -> each.matches(TEXT)).toList();
    Path unpacked = licenses.resolve(jar.replaceFirst("\\.jar$", ""));
    texts.forEach(text -> assertThat(unpacked.resolve(text)).isNotEmptyFile());
    if (SHARED.contains(license)) {
      assertThat(licenses.resolve(license + ".txt")).isNotEmptyFile();
    } else if (!license.equals("MIT-0")) {
      assertThat(license).as("the licence of %s", jar).isIn(OWN);
    }
    // Native code is often linked with further libraries, of which no POM tells.
    if ((OWN.contains(license) && texts.isEmpty())
        || entries.stream().anyMatch(each -> each.matches(NATIVE_LIBRARY))) {
      assertThat(ofGroup).as("texts that %s lacks", jar).isNotEmptyDirectory();
    }
  }
}
