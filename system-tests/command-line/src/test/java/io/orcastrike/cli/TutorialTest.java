package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import io.orcastrike.fixtures.DocPage;
import java.lang.ProcessBuilder.Redirect;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tutorial's test and its fix fit the sample shop. Times are not judged. */
@Tag("machine")
@Timeout(180)
class TutorialTest {
  @TempDir Path folder;

  @Test
  void shopsBeforeAndAfterTheFix() throws Exception {
    DocPage page = DocPage.read("docs/getting-started/tutorial.md");
    Files.writeString(folder.resolve("ShopTest.java"), page.block("class ShopTest"));
    String shop = Files.readString(Checkout.file("samples/tutorial/Shop.java"));
    List<String> diff = page.block("Reply checkOut(").lines().toList();
    String faulty = without("+", diff);
    assertThat(shop).contains(faulty);

    assertShopsAt(shop);
    assertShopsAt(shop.replace(faulty, without("-", diff)));
  }

  /** Returns one side of a diff, indented as a method of the shop. */
  private static String without(String sign, List<String> diff) {
    List<String> side =
        diff.stream()
            .filter(line -> !line.startsWith(sign))
            .map(line -> line.substring(1))
            .toList();
    return String.join("\n", side).indent(2);
  }

  private void assertShopsAt(String source) throws Exception {
    Path file = Files.writeString(folder.resolve("Shop.java"), source);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process shop =
        new ProcessBuilder(java, file.toString(), "0").redirectError(Redirect.INHERIT).start();
    try {
      String greeting = shop.inputReader().readLine();
      assertThat(greeting).startsWith("The shop is open at http://");
      String target = greeting.replaceAll(".*(http://\\S+).*", "$1");
      TestConsole console = new TestConsole().in(folder);

      int exitCode = console.run("check", "--once", "ShopTest.java", "--param=target=" + target);

      assertThat(exitCode).as(console.out() + console.err()).isZero();
      assertThat(console.out())
          .containsSubsequence("step log in", "step catalog", "step product", "step checkout");
      assertThat(stockAt(target)).containsExactlyInAnyOrder(99_999, 100_000, 100_000);
    } finally {
      shop.destroyForcibly().waitFor();
    }
  }

  /** Asks the shop what it has left. It sells only to shoppers who have logged in. */
  private static List<Integer> stockAt(String target) throws Exception {
    try (HttpClient client = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
      client.send(
          HttpRequest.newBuilder(URI.create(target + "/login"))
              .POST(BodyPublishers.ofString("password=tutorial"))
              .build(),
          BodyHandlers.discarding());
      List<Integer> stock = new ArrayList<>();
      for (String product : List.of("tea", "coffee", "cocoa")) {
        var request = HttpRequest.newBuilder(URI.create(target + "/products/" + product)).build();
        String reply = client.send(request, BodyHandlers.ofString()).body();
        stock.add(Integer.valueOf(reply.replaceAll("\\D", "")));
      }
      return stock;
    }
  }
}
