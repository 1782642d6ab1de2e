package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a server receives for a JSON template, and for braces in a URL. */
@Timeout(30)
class TemplatesTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  TemplatesTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).sharedConnections(1).open();
    user = http.user(it);
  }

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  private String sent(String template, Object... values) throws Exception {
    user.request().json(template, values).post("/");
    return target.last().body();
  }

  @Test
  void escapesAValueInsideQuotesWithoutNewQuotes() throws Exception {
    assertThat(sent("{\"a\": \"%s\", \"b\": \"c-%s\", \"c\": %s}", "A\"n\\n\n", 7, "Ben"))
        .isEqualTo("{\"a\": \"A\\\"n\\\\n\\n\", \"b\": \"c-7\", \"c\": \"Ben\"}");
    assertThat(sent("[\"\\\"%s\\\"\", \"\\\\\", %s]", "x", "y"))
        .isEqualTo("[\"\\\"x\\\"\", \"\\\\\", \"y\"]");
    assertThat(sent("[\"%s\", \"%s\"]", LocalDate.of(2027, 1, 2), List.of("a")))
        .isEqualTo("[\"2027-01-02\", \"[\\\"a\\\"]\"]");
  }

  @Test
  void takesOnlyTwoKindsOfPlaceholder() throws Exception {
    assertThat(sent("[\"10% off\", \"5%%s\", \"%n%2F%\", %d, %d, \"%d\"]", 1_234, "7", 8L))
        .isEqualTo("[\"10% off\", \"5%s\", \"%n%2F%\", 1234, 7, \"8\"]");
  }

  @Test
  void rejectsANumberedPlaceholder() {
    assertThatThrownBy(() -> sent("[\"%s\", \"%1$s@example.com\"]", "ann"))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("write %s and pass the value again");
    assertThat(target.asked()).isEmpty();
  }

  @Test
  void sendsTextThatOnlyLooksLikeANumberedPlaceholder() throws Exception {
    assertThat(sent("[\"%%1$s\", \"/a?b%20$select\", %s]", "%1$s"))
        .isEqualTo("[\"%1$s\", \"/a?b%20$select\", \"%1$s\"]");

    user.request().json("[\"Hello, %1$s\"]").post("/");
    assertThat(target.last().body()).isEqualTo("[\"Hello, %1$s\"]");
  }

  @Test
  void doesNotTakeAValueForAPlaceholder() throws Exception {
    assertThat(sent("[%s, \"%s\"]", "%s", "%%d")).isEqualTo("[\"%s\", \"%%d\"]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[%s, %s] | it has 2, and got 1",
        "[%.2f] | it has 0, and got 1",
        "{\"a\": %s | invalid JSON",
        "{a: %s} | invalid JSON",
        "[%s] [] | more than one value"
      })
  void takesAWrongTemplateForAMistakeInTheTest(String template, String problem) {
    assertThatThrownBy(() -> sent(template, 1))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(problem);
    assertThat(target.asked()).isEmpty();
  }

  @Test
  void rejectsATemplateWithoutAnyValueButSendsOtherTextAsItIs() throws Exception {
    assertThatThrownBy(() -> user.request().json("{\"id\": %d}"))
        .isInstanceOf(UsageException.class);

    user.request().json("{\"path\": \"%d0%%\",").post("/");
    assertThat(target.last().body()).isEqualTo("{\"path\": \"%d0%%\",");
  }

  @Test
  void failsOnlyTheIterationForAValueThatDoesNotFit() {
    assertThatThrownBy(() -> sent("[%d]", "seven"))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("value 1 of the JSON template is not a number");
  }

  @Test
  void sendsAMissingValueOnlyAsJsonNull() throws Exception {
    assertThat(
            sent(
                "[%s, %s, \"%s\", %d]", null, Optional.empty(), Optional.of("a"), Optional.of("7")))
        .isEqualTo("[null, null, \"a\", 7]");
    assertThatThrownBy(() -> sent("[%s, \"%s\"]", null, null))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("value 2 of the JSON template is null");
    for (String template : List.of("[\"c-%s\"]", "[%d]")) {
      assertThatThrownBy(() -> sent(template, Optional.empty()))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("value 1 of the JSON template is an empty Optional");
    }
  }

  @Test
  void followsALinkThatHoldsJson() throws Exception {
    target.on("/page", each -> Target.answer(each, 200, "<a href='/a?f={\"a\":{}}#{\"b\":1}'>"));

    user.get(user.get("/page").page().attribute("a", "href"));

    assertThat(target.last().path()).isEqualTo("/a?f=%7B%22a%22:%7B%7D%7D");
  }

  @Test
  void takesNoNameInTheLinkOfAPageForAPlaceholder() throws Exception {
    target.on("/page", each -> Target.answer(each, 200, "<a href='/a?q={user{id}}'>"));

    user.get(user.get("/page").page().attribute("a", "href"));

    assertThat(target.last().path()).isEqualTo("/a?q=%7Buser%7Bid%7D%7D");
  }

  @Test
  void rejectsAUriTemplate() {
    assertThatThrownBy(() -> user.get("/posts{?page,size}")).hasMessageContaining("URI template");
  }

  @Test
  void fillsAPlaceholderWithoutANameOnlyIfThereIsAValue() throws Exception {
    user.get("/a?f={}");
    user.get("/a?f={}", 7);

    assertThat(target.asked()).map(Target.Asked::path).containsExactly("/a?f=%7B%7D", "/a?f=7");
  }
}
