package io.orcastrike.http;

import static io.orcastrike.http.HttpCheck.bodyMatches;
import static io.orcastrike.http.HttpCheck.noGraphQlErrors;
import static io.orcastrike.http.HttpCheck.pageLacks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.testkit.FakeIteration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class HttpCheckTest {
  @Test
  void findsAnExpressionAnywhereInTheBody() throws Exception {
    Response response = response("Thanks.\nreference 12-34\nBye.");

    assertThat(bodyMatches("reference \\d+-\\d+").passes(response)).isTrue();
    assertThat(bodyMatches("reference [a-z]").passes(response)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"data\": {\"errors\": [1]}}",
        "{\"data\": {}, \"errors\": null}",
        "{\"errors\": [ ], \"data\": {}}"
      })
  void passesAGraphQlResultWithoutErrors(String body) throws Exception {
    assertThat(noGraphQlErrors().passes(response(body))).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"data": {"price": null}, "errors": [{"message": "no pool"}]} | found: no pool
          {"errors": ["denied"]}                                        | found: denied
          {"message": "log in"}                                         | data was missing
          <html>log in</html>                                           | JSON
          """)
  void failsAnyOtherAnswerToAGraphQlQuery(String body, String found) throws Exception {
    Response response = response(body);

    assertThat(noGraphQlErrors().passes(response)).isFalse();
    assertThat(noGraphQlErrors().found(response)).contains(found);
  }

  @Test
  void shortensALongGraphQlError() throws Exception {
    Response response = response("{\"errors\": [\"%s\"]}".formatted("x".repeat(10_000)));

    assertThat(noGraphQlErrors().found(response)).hasSizeLessThan(4_100).endsWith("x…");
  }

  @ParameterizedTest
  @CsvSource({
    "<s:Envelope><s:Body><s:Fault>no</s:Fault></s:Body></s:Envelope>, false",
    "<Envelope><Body><Fault>no</Fault></Body></Envelope>, false",
    "<s:Envelope><s:Body><t:Default>Fault</t:Default></s:Body></s:Envelope>, true"
  })
  void findsASoapFaultWithAnyPrefix(String body, boolean passes) throws Exception {
    assertThat(pageLacks("*|Fault").passes(response(body))).isEqualTo(passes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "h1:contains(Server error)",
        "h1:contains('Server error')",
        "h1:containsOwn( \"Server error\" )",
        "h1:contains(\"it's $5 :)\")",
        "h1:contains('it\\'s')",
        "body:has(h1:contains(':)')):contains('error, it')"
      })
  void findsTextWithOrWithoutQuotes(String selector) throws Exception {
    Response error = response("<h1>Server error, it's $5 :)</h1>");

    assertThat(pageLacks(selector).passes(error)).isFalse();
    assertThat(HttpCheck.pageHas(selector).passes(error)).isTrue();
    assertThat(error.page().texts(selector)).containsExactly(error.page().text(selector));
    assertThat(HttpCheck.pageHas(selector).passes(response("<h1>Welcome</h1>"))).isFalse();
  }

  @Test
  void listsAllMatchesOfAnExpressionOrASelector() throws Exception {
    Response response = response("<li id=a7>tea</li><li id=a8><b>green</b> tea</li>");

    assertThat(response.matchAll("id=a(\\d)")).containsExactly("7", "8");
    assertThat(response.matchAll("a\\d")).containsExactly("a7", "a8");
    assertThat(response.matchAll("coffee")).isEmpty();
    assertThat(response.page().texts("li")).containsExactly("tea", "green tea");
  }

  @Test
  void takesAnInvalidRegularExpressionForAMistakeInTheTest() throws Exception {
    Response response = response("tea");

    assertThatThrownBy(() -> response.match("("))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageStartingWith("invalid regular expression \"(\"")
        .hasNoCause();
    assertThatThrownBy(() -> HttpCheck.bodyMatches("("))
        .isInstanceOf(InvalidArgumentException.class);
  }

  private static Response response(String body) throws Exception {
    try (Target target = new Target().on("/", exchange -> Target.answer(exchange, 200, body));
        Http http = Protocol.to(target.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      return http.user(it).get("/");
    }
  }
}
