package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  private static final String JWT = "eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.madeUp";
  private static final String UUID = "3f2b8c1e-7a4d-4e9b-b1c6-0d5e8f7a9b2c";
  private static final String KEY = "madeUp3vQ9xT7bLm2Rw8YcN4";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'a/?t=JWT'",
        "'a/?x&t=KEY'",
        "a/hooks/JWT",
        "a/services/T0/B0/KEY",
        "a/bot123456:madeUp-AAHdqTcvCH_vGWJxfSeof/send",
        "a --data-binary $'user: ann\\npassword: madeUp!\\n'",
        "'a/?key=madeUp0123456'",
        "'a/?next=https://ann:madeUp@b/'",
        "http://KEY@a/",
        "a -u KEY:X",
        "a -H 'X-Session-Id: madeUp'",
        "a -H 'X-Tenant: KEY'",
        "a -H 'X-Request-Id: JWT'",
        "a -H 'Postman-Token: KEY'",
        "a -H 'Ocp-Apim-Subscription-Key: madeUp'",
        "a -H 'Authorization: Basic madeUp'",
        "a -e 'http://b/?access_token=madeUp'",
        "a -b 'theme=dark; PHPSESSID=madeUp'",
        "a --json '{\"a\": [\"JWT\"]}'",
        "a --json '{\"note\": \"use sk-madeUp0123456789abc now\"}'",
        "a --json '{\"clientSecret\": \"madeUp\"}'",
        "a -d '<a><Password><![CDATA[madeUp]]></Password></a>'",
        "a -d '<a apiKey=\"madeUp\"/>'",
        "a -d $'city=K\\xf6ln&passwd=madeUp'",
        "a -F 'login={\"password\":\"madeUp\"};type=application/json'"
      })
  void replacesCredentials(String arguments) {
    TestFromRecording test = importCurl(arguments);

    assertThat(test.secrets()).isNotEmpty();
    assertThat(test.source() + test.users() + test.differences()).doesNotContain("madeUp");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a -d 'cardNumber=4111111111111112&cvv=737&otp=481516'",
        "a -d 'card%5Bnumber%5D=4111+1111+1111+1111&card%5Bcvc%5D=737'",
        "a --json '{\"card\": {\"number\": \"4111-1111-1111-1111\", \"cvv2\": 737}}'",
        "a --json '{\"pan\": 4111111111111111, \"otpCode\": 481516}'",
        "a -d 'account=4111111111111111&pin=737'",
        "a -d '<Card><Number>4111111111111111</Number><CVV>737</CVV></Card>'",
        "a -d cc-csc=737",
        "a -F cc-number=4111111111111111 -F securityCode=737",
        "'a/verify?otp=481516' -H 'X-OTP: 481516'"
      })
  void replacesCardsAndOneTimeCodes(String arguments) {
    TestFromRecording test = importCurl(arguments);

    assertThat(test.secrets()).isNotEmpty();
    assertThat(test.source() + test.users() + test.differences())
        .doesNotContain("4111", "737", "481516");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a -d 'orderId=4111111111111111&number=4111111111111112&at=1700000000004&cardType=visa'",
        "a --json '{\"max_tokens\": 256, \"maxOutputTokens\": 9, \"token_type\": \"bearer\"}'",
        "a --json '{\"secretary\": \"Ann\", \"passenger\": \"Ben\", \"tokenizer\": \"word\"}'",
        "a -d 'key=color&password_length=12&pageToken=abc'",
        "a/commits/da39a3ee5e6b4b0d3255bfef95601890afd80709",
        "a --data-binary $'mutation($password: String!) {\\n in(password: $password)\\n}'",
        "a -d 'query { a(max_tokens=5) }'",
        "a -d order=3f2b8c1e-7a4d-4e9b-b1c6-0d5e8f7a9b2c",
        "a -d sha=da39a3ee5e6b4b0d3255bfef95601890afd80709",
        "a -d operation=GetUserProfileWithOrdersV2",
        "a -H 'Idempotency-Key: KEY' -b 'theme=dark; _ga=GA1.2.1234567890.1700000000'"
      })
  void keepsOtherValues(String arguments) {
    assertThat(importCurl(arguments).secrets()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Postman-Token",
        "X-Request-ID",
        "x-ms-client-request-id",
        "X-Correlation-Id",
        "X-Trace-Id",
        "Idempotency-Key"
      })
  void givesEachRequestANewId(String header) {
    TestFromRecording test = importCurl("a -H '%s: %s'".formatted(header, UUID));

    assertThat(test.secrets()).isEmpty();
    assertThat(test.source())
        .contains("import java.util.UUID;", '"' + header + "\", UUID.randomUUID().toString()")
        .doesNotContain(UUID);
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Auth-Token", "X-Request-Token", "X-Api-Key", "X-Session-Id"})
  void replacesCredentialsThatAreUuids(String header) {
    TestFromRecording test = importCurl("a -H '%s: %s'".formatted(header, UUID));

    assertThat(test.secrets()).hasSize(1);
    assertThat(test.source()).doesNotContain(UUID);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"traceparent", "elastic-apm-traceparent", "b3", "x-b3-spanid", "newrelic"})
  void leavesOutTheRecordedTrace(String header) {
    TestFromRecording test = importCurl("a -H '%s: KEY'".formatted(header));

    assertThat(test.secrets()).isEmpty();
    assertThat(test.source()).doesNotContain(KEY);
    assertThat(test.differences()).contains("headers left out: " + header);
  }

  @Test
  void keepsAUserNameThatASpreadsheetWouldRunOutOfTheCsvFile() {
    TestFromRecording test = importCurl("a -d 'user=%3D3%2B3&password=madeUp'");

    assertThat(test.users()).isEmpty();
    assertThat(test.source()).contains("\"=3+3\"");
  }

  @Test
  void replacesPasswordsInBase64() {
    assertThat(importCurl("a -d 'enc=bWFkZVVw&both=YW5uOm1hZGVVcA&pw=madeUp'").source())
        .contains("encodeToString(password.reveal()")
        .doesNotContain("bWFkZVVw", "YW5uOm1hZGVVcA");
  }

  private static TestFromRecording importCurl(String arguments) {
    return TestFromRecording.ofCurl(
        "curl " + arguments.replace("JWT", JWT).replace("KEY", KEY), "ATest");
  }
}
