package io.orcastrike.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParametersTest {
  private final Parameters none = Parameters.of(Map.of());

  private static Parameters p(String value) {
    return Parameters.of(Map.of("p", value));
  }

  private static void refuses(ThrowingCallable question, String message) {
    assertThatExceptionOfType(ParameterException.class).isThrownBy(question).withMessage(message);
  }

  @Test
  void masksASecretOfTheWrongType() {
    assertThatThrownBy(() -> Parameters.of(Map.of("PIN", "12x4")).integer("pin", 0))
        .hasMessageEndingWith("was \"***\"");
  }

  @Test
  void parsesTypedValues() {
    assertThat(p(" as it is ").text("p")).isEqualTo(" as it is ");
    assertThat(p("x").text("p", "y")).isEqualTo("x");
    assertThat(p(" 0.5 ").number("p", 1)).isEqualTo(0.5);
    assertThat(p("-3").integer("p", 1)).isEqualTo(-3);
    assertThat(p("true").flag("p", false)).isTrue();
    assertThat(p("false ").flag("p", true)).isFalse();
  }

  @Test
  void returnsDefaultsForMissingParameters() {
    assertThat(none.text("p", "y")).isEqualTo("y");
    assertThat(none.number("p", 200)).isEqualTo(200);
    assertThat(none.integer("p", 7)).isEqualTo(7);
    assertThat(none.duration("p", Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(3));
    assertThat(none.flag("p", true)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "250ms, PT0.25S",
    "2s, PT2S",
    "' 2 s ', PT2S",
    "1.5m, PT1M30S",
    "1h, PT1H",
    "0s, PT0S",
    "0.0000001ms, PT0S",
    "PT1M2S, PT1M2S",
    "PT-5S, PT-5S",
  })
  void parsesDurations(String text, Duration expected) {
    assertThat(p(text).duration("p", Duration.ofDays(1))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2", "2 days", "-2s", "s", "999999999h", "1.5.2s"})
  void rejectsInvalidDuration(String text) {
    refuses(
        () -> p(text).duration("p", Duration.ZERO),
        "parameter \"p\" must be a duration such as 250ms, 2s, 1.5m, 1h or PT2S, was \"%s\""
            .formatted(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "fast", "NaN", "Infinity", "1e999", "1,5"})
  void rejectsNonFiniteNumber(String text) {
    refuses(
        () -> p(text).number("p", 1),
        "parameter \"p\" must be a number such as 200 or 0.5, was \"%s\"".formatted(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.5", "2147483648", "1e3"})
  void rejectsInvalidInteger(String text) {
    refuses(
        () -> p(text).integer("p", 1),
        "parameter \"p\" must be an integer no greater than 2147483647, was \"%s\""
            .formatted(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yes", "TRUE", "1"})
  void rejectsInvalidBoolean(String text) {
    refuses(
        () -> p(text).flag("p", true),
        "parameter \"p\" must be true or false, was \"%s\"".formatted(text));
  }

  @Test
  void rejectsMissingRequiredParameter() {
    refuses(() -> none.text("url"), "parameter \"url\" is required");
  }

  @Test
  void listsGivenAndRequestedParametersByName() {
    Parameters parameters = Parameters.of(Map.of("b", "2", "a", "1", "typo", "3"));
    parameters.text("b");
    parameters.integer("a", 0);
    parameters.flag("c", false);

    assertThat(parameters.given()).hasToString("{a=1, b=2, typo=3}");
    assertThat(parameters.asked()).containsExactly("a", "b", "c");
  }

  @Test
  void masksSecretsUnlessRevealed() {
    Parameters parameters = Parameters.of(Map.of("user", "ann"), name -> Optional.of(name + "-42"));

    Secret secret = parameters.secret("token");

    assertThat(secret.reveal()).isEqualTo("token-42");
    assertThat(secret).hasToString("***");
    assertThat(parameters.secret("token")).isSameAs(secret);
    assertThat(parameters.revealed()).containsExactly(secret);
    assertThat(parameters.given()).hasToString("{user=ann}");
    assertThat(parameters.asked()).isEmpty();
    assertThat(parameters.toString()).doesNotContain("token-42");
  }

  @Test
  void neverReadsSecretsFromParameterValues() {
    refuses(
        () -> Parameters.of(Map.of("token", "leaked")).secret("token"),
        "secret \"token\" is missing or empty");
  }

  @Test
  void rejectsEmptySecret() {
    Parameters parameters = Parameters.of(Map.of(), _ -> Optional.of(""));

    refuses(() -> parameters.secret("token"), "secret \"token\" is missing or empty");
    assertThat(parameters.revealed()).isEmpty();
  }

  @Test
  void findsOtherSpellingsOfAName() {
    Parameters parameters = Parameters.of(Map.of("TARGET", "a", "BASE_URL", "b", "maxusers", "3"));
    assertThat(parameters.text("target")).isEqualTo("a");
    assertThat(parameters.text("base-url")).isEqualTo("b");
    assertThat(parameters.text("base.url")).isEqualTo("b");
    assertThat(parameters.integer("maxUsers", 1)).isEqualTo(3);
    assertThat(parameters.text("baseUrl", "none")).isEqualTo("b");
    assertThat(parameters.text("baseUrl2", "none")).isEqualTo("none");
  }

  @Test
  void prefersExactNameAndRejectsAmbiguousOne() {
    Parameters parameters = Parameters.of(Map.of("id", "1", "ID", "2"));
    assertThat(parameters.text("id")).isEqualTo("1");
    assertThat(parameters.text("ID")).isEqualTo("2");
    refuses(
        () -> parameters.text("Id"),
        "parameter \"Id\" has different values as ID and id; give only one of them");
  }

  @Test
  void keepsEmptyText() {
    assertThat(p("").text("p", "default")).isEmpty();
  }
}
