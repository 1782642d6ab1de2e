package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.http.Form;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpCall;
import io.orcastrike.http.HttpCheck;
import io.orcastrike.http.HttpUser;
import io.orcastrike.http.Page;
import io.orcastrike.http.Response;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The cheat sheet is complete. {@link SnippetsTest} compiles it. */
class CheatSheetTest {
  /** Methods that Orca and clients call, and rare options that other pages explain. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "close",
          "compare",
          "found",
          "jsonCodec",
          "kind",
          "lateHeaders",
          "passes",
          "redirectBody",
          "responseText",
          "selector",
          "statistic",
          "subject",
          "toString",
          "unwrap");

  @Test
  void namesEveryMethodOfTheMainTypes() throws IOException {
    String sheet = Files.readString(Checkout.root().resolve("docs/reference/cheat-sheet.md"));
    Set<String> words = Set.copyOf(Stream.of(sheet.split("\\W+")).toList());

    Stream<String> methods =
        Stream.of(
                LoadTest.class,
                Plan.Builder.class,
                Iteration.class,
                Metric.class,
                Http.class,
                HttpUser.class,
                HttpCall.class,
                HttpCheck.class,
                Response.class,
                Page.class,
                Form.class)
            .flatMap(type -> Stream.of(type.getMethods()))
            .filter(method -> method.getDeclaringClass() != Object.class)
            .map(Method::getName);

    assertThat(methods.filter(name -> !words.contains(name) && !LEFT_OUT.contains(name))).isEmpty();
  }
}
