package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.testkit.FakeIteration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A check reads all of a JSON body, whereas a plain read stops at its value. */
class WholeJsonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "lines": [1, 2]}                | 0
          "lines": [1, {"status": 500}    | 4
          "lines": "cut                   | 4
          "lines": []}{"status": 500}     | 4
          "lines": []}<html>              | 4
          """)
  void failsEachCheckOfABodyThatIsInvalidAfterTheValue(String rest, int failed) throws Exception {
    for (int padding : new int[] {0, 10_000}) {
      String body = "{\"data\": {\"id\": 7}, " + " ".repeat(padding) + rest;
      try (Target target = new Target().on("/", each -> Target.answer(each, 200, body));
          Http http = Protocol.to(target.url()).sharedConnections(1).open();
          FakeIteration it = new FakeIteration()) {
        Response response =
            http.user(it)
                .request()
                .check(
                    HttpCheck.json("/data/id", 7),
                    HttpCheck.noGraphQlErrors(),
                    HttpCheck.that("text", each -> each.json("/data/id").isPresent()),
                    HttpCheck.that("number", each -> each.json("/data/id", int.class) == 7))
                .get("/");

        assertThat(it.failedChecks()).hasSize(failed);
        assertThat(it.events().toString()).doesNotContain("REDACTED");
        assertThat(response.json("/data/id")).hasValue("7");
      }
    }
  }
}
