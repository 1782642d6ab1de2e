package io.orcastrike.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretNamesTest {
  @Test
  void recognisesSecretsInAnySpelling() {
    String names =
        """
        password db.password DB_PASSWORD PGPASSWORD password2 passwordConfirmation password.account
        user[password] passwd pwd dbpass db-pass pw userPin passphrase MINIO_SECRET api-key apiKey
        APIKEY X-Api-Key clientSecret AWS_SECRET_ACCESS_KEY secret_key accessToken token token2 jwt
        privateKey signing-key credentials basicAuth Authorization JSESSIONID sessionCookie
        cardNumber card[number] cc-number creditCard cvv cvv2 card_cvc securityCode otp otpCode TOTP
        API_KEY_PROD clientSecretStaging token.admin authHeader cc-csc forgotPasswordToken
        maxMindLicenseKey MAX_MIND_PASSWORD minIoSecretKey
        """;

    assertThat(names.split("\\s+")).allMatch(SecretNames::isSecret);
  }

  @Test
  void recognisesNamesThatOnlyResembleThem() {
    String names =
        """
        max-tokens tokens passwordLength passwordlength PASSWORD_MIN_LENGTH password-file
        wrongPasswordShare passwordResetRate tokenUrl token_type pageToken secretName apiKeyHeader
        key cacheKey partition-key Idempotency-Key passRate passengers bypass compass spin pinned
        author oauth authUrl sessions cardType cards japan footprint statusCode zipCode tokenProduct
        passwordChangedAt password_updated_at forgotPassword otp-confirm-delay byPass X-CacheKey
        """;

    assertThat(names.split("\\s+")).noneMatch(SecretNames::isSecret);
  }

  @Test
  void masksOnlyTheSecretsAmongParameters() {
    var plain = Map.of("auth", "basic", "useToken", "true", "password", "", "max-tokens", "200");
    var masked = Map.of("api-key", "***", "auth", "***", "db", "db://***@host");

    assertThat(SecretNames.masked(plain)).isEqualTo(plain);
    assertThat(SecretNames.masked(Map.of("api-key", "k", "auth", "a:b", "db", "db://a:b@host")))
        .isEqualTo(masked);
    assertThat(SecretNames.masked(masked)).isEqualTo(masked);
  }

  @ParameterizedTest
  @CsvSource({
    "auth, http://127.0.0.1:8080/realms/shop, false",
    "AUTH, https://sso.example/login?realm=shop&theme=dark, false",
    "auth, https://ann:s3cret@sso.example, true",
    "auth, https://sso.example/?realm=a&api_key=b, true",
    "auth, changeme, true",
    "auth, oauth2, false",
    "maxMindLicenseKey, abc_def, true",
    "maxToken, abc, true",
    "maxToken, 200, false",
    "key, AbCd1234EfGh5678IjKl9012MnOp3456, true",
    "KEY, correct-horse-battery, true",
    "key, order-4711, false",
    "key, certificates/client.pem, false",
    "auth, https://sso.example/#access_token=a, true",
    "auth, https://sso.example/?next=%2F%3Ftoken%3Da, true",
    "auth, https://sso.example/eyJh.e30.x, true",
    "auth, https://sso.example/?redirect_uri=http://localhost/cb, false",
    "auth, https://sso.example/?sv=2020&sig=a1B2c3D4e5F6g7H8, true",
    "basicAuth, https://sso.example, true",
    "token, https://hooks.example/T0/B0, true",
    "pincode, 560001, false",
    "pincode, 4711, true",
    "pinCode, 560001, true",
    "pin, 560001, true"
  })
  void tellsASettingFromASecret(String name, String value, boolean isSecret) {
    assertThat(SecretNames.isSecret(name, value)).isEqualTo(isSecret);
  }

  @Test
  void masksAnyKeyWhoseValueLooksGenerated() {
    String key = "sk-a1B2c3D4e5F6g7H8i9J0";
    var plain = Map.of("sort-key", "created_at_descending", "cacheKey", "item-7", "monkey", key);

    assertThat(SecretNames.masked(plain)).isEqualTo(plain);
    assertThat(
            SecretNames.masked(Map.of("OPENAI_KEY", key, "stripeKey", key, "api-keys", key))
                .values())
        .containsOnly("***");
  }

  @Test
  void masksASecretWithinOtherParametersUnlessItIsAWord() {
    assertThat(SecretNames.masked(Map.of("token", "a1b2c3", "url", "/a1b2c3/test", "pw", "test")))
        .containsEntry("url", "/***/test");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Authorization: Bearer §", "Accept: text/html, X-Api-Key:§; Via: a", "Cookie: §\nVia: a",
        "-H 'X-Api-Key: §' -v", "{\"user\":\"ann\",\"password\":\"§\"}", "password=§&user=ann",
        "-v --user ann --password § --size 1", "--token=§"
      })
  void masksASecretThatAParameterNames(String text) {
    String masked = text.replace("§", "***");
    for (String secret : List.of("s3-cret", "word", "***")) {
      String value = text.replace("§", secret);

      assertThat(SecretNames.masked(Map.of("a", value))).containsEntry("a", masked);
      assertThat(SecretNames.maskedArgument("a=" + value)).isEqualTo("a=" + masked);
    }
    assertThat(SecretNames.secrets(Map.of("a", text.replace("§", "s3-cret"))))
        .containsExactly("s3-cret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "auth:8080,token:8081", "Accept: text/html", "I lost my password: what now?",
        "{\"maxToken\":200}", "/items?pageToken=a1", "--auth basic --password-file a --token --fast"
      })
  void keepsAnOrdinaryParameter(String value) {
    assertThat(SecretNames.masked("a", value)).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ";a: ",
        "-a \"",
        "x-",
        "-H a: ",
        "number=",
        "&auth=http://a/",
        "\"value\":\"",
        "\"type\":\"a\",\"value\":1,",
        "pin': rejected value "
      })
  @Timeout(30)
  void copesWithALongParameter(String piece) {
    assertThat(SecretNames.masked("a", piece.repeat(50_000))).startsWith(piece);
  }

  @Test
  void masksTheArgumentsThatSetSecrets() {
    assertThat(
            List.of("pw=a=b", "--param=token=a", "-Dorca.param.pin=1", "-Dorca.param.maxToken=1"))
        .map(SecretNames::maskedArgument)
        .containsExactly(
            "pw=***", "--param=token=***", "-Dorca.param.pin=***", "-Dorca.param.maxToken=1");
  }
}
