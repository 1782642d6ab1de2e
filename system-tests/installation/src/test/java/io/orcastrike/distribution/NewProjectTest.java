package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code orca new}, which needs the libraries that the build puts beside the program. */
@Tag("slow")
class NewProjectTest {
  @Test
  void hasOrcasMavenWrapper(@TempDir Path folder) throws Exception {
    String script = "cd \"$0\" && exec \"$1/bin/java\" -jar \"$2\"/orca-cli-*.jar new shop";
    String lib = Checkout.file("distribution/target/lib").toString();
    Result result =
        Programs.run(
            List.of("sh", "-c", script, folder.toString(), System.getProperty("java.home"), lib));

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).containsSubsequence("cd shop", "./mvnw test", "orca run .");
    Path project = folder.resolve("shop");
    assertThat(project.resolve("mvnw")).isExecutable();
    for (String file : List.of("mvnw", "mvnw.cmd", ".mvn/wrapper/maven-wrapper.properties")) {
      assertThat(project.resolve(file)).hasBinaryContent(Files.readAllBytes(Checkout.file(file)));
    }
  }
}
