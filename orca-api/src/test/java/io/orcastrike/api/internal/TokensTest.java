package io.orcastrike.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"token\":\"X\",\"error\":\"too old\"}",
        "{\"data\": {\"accessToken\" : \"Bearer X\"}}",
        "{\"jwt\": \"X",
        "{\"body\": \"{\\\"id_token\\\":\\\"X\\\"}\"}",
        "var config = {apiKey: 'X', token: \"X\"};",
        "<a:SessionToken type=\"b\">X</a:SessionToken>signed",
        "<token>\n  <![CDATA[X]]>\n</token>",
        "/a?api_key=X&b=1",
        "/login?next=%2Fa%3Ftoken%3DX",
        "Set-Cookie: token=X; Path=/\nDate: today",
        "token=X has expired",
        "<user token=\"X\"/>",
        "<input name=\"csrf_token\" type=\"hidden\" value=\"X\">",
        "<meta name='api-token' content='X'>",
        "form-data; name=\"token\"\r\n\r\nX\r\n--edge",
        "{\"accessToken\": {\"type\": \"Bearer\", \"value\": \"X\"}}",
        "{\"token\": [\"X\"], \"ids\": [\"a1\", \"b2\"]}",
        "{\"tokens\": [\"***\", \"X\",\"Bearer X\"]}",
        "{\"payload\":{\"Authorization\":\"Bearer X\"},\"id\":\"1\"}",
        "{\"Authorization\":[\"Bearer X\"]}",
        "40{\"authorization\": \"X\"}",
        "[\"{\\\"Authorization\\\":\\\"Basic X\\\"}\"]",
        "{headers: {Authorization: 'ApiKey X",
        "Login{token=X}",
        "Authorization: Bearer X was rejected",
        "{\"error\":\"bad header Proxy-Authorization: Basic X\"}",
        "password='X is cut off",
        "{\"credentials\":[{\"type\":\"password\",\"temporary\":false,\"value\":\"X\"}]}",
        "[{\"value\":\"X\",\"type\":\"password\"},{\"value\":\"a1\",\"type\":\"city\"}]",
        "on field 'newPassword': rejected value [X]; on field 'zip': rejected value [1a]",
        "{\"input\": {\"email\": \"ann@shop\", \"password\": \"X\"}}",
        "name=ann&user%5Bpassword%5D=X&cvv=X",
        "<input type=password name=new_password value='X'>",
        "{\"query\": \"mutation { logIn(password: \\\"X\\\") }\"}",
        "no session for JSESSIONID=X; theme=dark"
      })
  void masksOnlyTheToken(String text) {
    assertThat(mask(text.replace("X", "a1/b+c!="))).isEqualTo(text.replace("X", "***"));
  }

  @Test
  void masksAllOfAValueInQuotes() {
    assertThat(mask("DB_PASS='two words&9' denied to user='ann'"))
        .isEqualTo("DB_PASS='***' denied to user='ann'");
  }

  @Test
  void findsACardByItsCheckDigit() {
    String sent = "{\"card\":{\"number\":\"4000 0566 5566 5556\"}}";

    assertThat(Tokens.find(sent)).containsExactly("4000 0566 5566 5556", "4000056655665556");
    assertThat(mask(sent)).isEqualTo("{\"card\":{\"number\":\"***\"}}");
  }

  @Test
  void masksAPasswordInJsonWithinAJsonString() {
    String text = "\"[\\\"pass\\\\\\\"\\\\u00fc/1\\\"]\"";

    assertThat(Tokens.maskExact(text, same -> same, List.of("pass\"ü/1")))
        .isEqualTo("\"[\\\"***\\\"]\"");
  }

  @Test
  void masksAPasswordThatOnlyResemblesAMessage() {
    assertThat(mask("{\"pwd\":\"blue-horse\",\"pin\":\"myDog\"}"))
        .isEqualTo("{\"pwd\":\"***\",\"pin\":\"***\"}");
  }

  @Test
  void findsABearerTokenThatLooksLikeAWord() {
    assertThat(Tokens.find("{\"Authorization\":\"Bearer swordfish\"}"))
        .containsExactly("swordfish");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test     | bad password test for the test user       | bad password *** for the test user
          test     | {"env":"test","input":"test"} /test       | {"env":"test","input":"***"} /test
          abc      | rejected value [abc] of abc               | rejected value [***] of abc
          password | wrong password: {"password":"password"}   | wrong password: {"password":"***"}
          postgres | postgres is too common, see /postgres/faq | *** is too common, see /postgres/faq
          123456   | code 123456 of order 1234567              | code *** of order 1234567
          """)
  void masksAWordOnlyWhereItIsTheSecret(String word, String text, String masked) {
    assertThat(Tokens.maskNamed(text, same -> same, List.of(), List.of(word))).isEqualTo(masked);
  }

  @Test
  @Timeout(10)
  void readsALongNameWithEncodedBracketsOnce() {
    String text = "a%5B0%5D".repeat(30_000);

    assertThat(mask(text)).isEqualTo(text);
  }

  @Test
  void masksAJwtAnywhere() {
    assertThat(mask("bad eyJhbGc.eyJzdW.x-y_z, or Bearer%20eyJh.e30."))
        .isEqualTo("bad ***, or Bearer%20***");
  }

  /** The rest of a secret could no longer be recognised. */
  @Test
  void doesNotMaskAPartOfAJsonString() {
    assertThat(mask("{\"token\": \"a\\\"b\\/c\"}")).isEqualTo("{\"token\": \"***\"}");
    assertThat(mask("{\"token\": \"a\\\"b c\"}")).isEqualTo("{\"token\": \"a\\\"b c\"}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"token\": \"is missing\", \"token_type\": \"bearer\", \"max_tokens\": 9}",
        "{\"error\": \"invalid_token\", \"error_description\": \"Invalid token: it has expired\"}",
        "<token>has expired</token><token/>text",
        "{\"errors\": {\"token\": [\"invalid\"], \"apiKey\": {\"code\": \"expired\"}}}",
        "{\"authorization\": \"declined\", \"preAuthorization\": \"is missing\"}",
        "{\"authorization\": \"Bearer token expected\", \"authorization_endpoint\": \"/v2\"}",
        "{\"password\": \"too_short\", \"cvv\": \"Required\", \"otp\": [\"has expired\"]}",
        "{\"passwordLength\": 128, \"auth\": \"FAILED\"} Wrong password: try again",
        "GET /login?auth=basic&rememberPassword=true",
        "{\"password\": \"密码不能为空\"}",
        "{\"password\":\"tooShort\",\"newPassword\":\"must-not-be-blank\"}",
        "[{\"type\":\"password\"},{\"value\":\"a1\"},{\"type\":\"password\"}]",
        "{\"number\":\"4000056655665557\",\"orderId\":4000056655665556,\"card\":\"visa-1\"}",
        "on field 'password': rejected value [null]; codes [NotNull]",
        "cannot read keyJson",
        "Authorization: Bearer token expected; send Authorization: Bearer <token>",
        "WWW-Authenticate: Basic realm=\"shop\"",
        "{\"next\":\"/a?token=\", \"page\": 2}",
        "{\"authorization\":\"Token expired\"}",
        "Unexpected token: '<'; no courier for pincode=560001",
        "GET /items?pageToken={page}"
      })
  void keepsOtherText(String text) {
    assertThat(mask(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "token",
        "token\":\"",
        "<token ",
        "<",
        "eyJ",
        "\\\\",
        "token=",
        "token='a ",
        "token: Bearer ",
        " "
      })
  @Timeout(30)
  void copesWithAHostileText(String piece) {
    assertThat(mask("{\"token\":\"" + piece.repeat(100_000) + " x")).endsWith(" x");
  }

  @ParameterizedTest
  @CsvSource({
    "token=ETH, token=ETH",
    "access_token=hush&buyToken=7, access_token=***&buyToken=7",
    "token=abcdef, token=***",
    "token=a1, token=***",
    "password=abc&pin=1&otp=a&apiKey=abc, password=***&pin=***&otp=***&apiKey=***",
    "resetPasswordToken=abc, resetPasswordToken=***"
  })
  void keepsOnlyAShortTokenInTheNameOfARequest(String query, String shown) {
    assertThat(Tokens.maskName("GET /?" + query, same -> same)).isEqualTo("GET /?" + shown);
  }

  @Test
  void masksAShortTokenElsewhereAndAPasswordOfOneCharacter() {
    assertThat(mask("token=ETH password=a")).isEqualTo("token=*** password=***");
  }

  @Test
  void masksAnAttributeWhateverTextFollowsItsElement() {
    assertThat(mask("<input name=password value='a1b2'>Your password"))
        .isEqualTo("<input name=password value='***'>Your password");
  }

  @Test
  void masksAllOfALongJwtInXml() {
    assertThat(mask("<token>eyJh." + "a".repeat(9_000) + ".c2ln</token>"))
        .isEqualTo("<token>***</token>");
  }

  @Test
  @Timeout(30)
  void readsALongNameOfAShortTokenOnce() {
    assertThat(mask("expir_".repeat(200_000) + ".pwd-token=x")).endsWith("token=***");
  }

  @Test
  void masksALongNumber() {
    assertThat(mask("{\"token\": 48151623, \"perToken\": 12}"))
        .isEqualTo("{\"token\": ***, \"perToken\": 12}");
  }

  @Test
  void masksSecretsAndKnownTokensBeforePatterns() {
    String text = "api_key=Xk;9fj token=abc&defg and one-Xk;9fj-two";

    assertThat(
            Tokens.mask(
                text, each -> each.replace("Xk;9fj", "***"), List.of("abc&defg", "one-Xk;9fj-two")))
        .isEqualTo("api_key=*** token=*** and ***");
  }

  @Test
  void masksAllOfAJwtThatHoldsASecret() {
    assertThat(
            Tokens.mask(
                "bad eyJh.eyJzYW5uIn0.c2ln", each -> each.replace("YW5u", "***"), List.of()))
        .isEqualTo("bad ***");
  }

  @Test
  void masksTheLoginOfAUrl() {
    String harmless = "[\"http://shop\",\"ann@shop\"] such as http://user:password@proxy";

    assertThat(mask("no db://ann:s3@cret@host/a@b")).isEqualTo("no db://***@host/a@b");
    assertThat(mask(harmless)).isEqualTo(harmless);
  }

  private static String mask(String text) {
    return Tokens.mask(text, same -> same, List.of());
  }
}
