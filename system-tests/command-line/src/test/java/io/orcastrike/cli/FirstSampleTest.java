package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import io.orcastrike.fixtures.DocPage;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first sample is the README's load test, and fits the service beside it. */
class FirstSampleTest {
  private static final Path SAMPLE = Checkout.root().resolve("samples/first-test");

  @Test
  void equalsTheTestInTheReadme() throws Exception {
    assertThat(SAMPLE.resolve("OrderTest.java"))
        .hasContent(DocPage.read("README.md").block("class OrderTest implements LoadTest"));
  }

  @Test
  @Tag("machine")
  @Timeout(180)
  void placesAnOrderAndReadsIt(@TempDir Path folder) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process service =
        new ProcessBuilder(java, SAMPLE.resolve("OrderService.java").toString(), "0")
            .redirectError(Redirect.INHERIT)
            .start();
    try {
      String greeting = service.inputReader().readLine();
      assertThat(greeting).startsWith("Taking orders at http://");
      String address = greeting.substring(greeting.indexOf("http://"));
      Files.writeString(
          folder.resolve("OrderTest.java"),
          Files.readString(SAMPLE.resolve("OrderTest.java"))
              .replace("http://localhost:8080", address));
      TestConsole console = new TestConsole().in(folder);

      int exitCode = console.run("check", "--once", "OrderTest.java");

      assertThat(exitCode).as(console.out() + console.err()).isZero();
      assertThat(console.out()).containsSubsequence("step order", "GET /orders/{id}");
    } finally {
      service.destroyForcibly().waitFor();
    }
  }
}
