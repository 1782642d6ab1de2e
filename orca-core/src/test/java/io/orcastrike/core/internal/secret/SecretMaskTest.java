package io.orcastrike.core.internal.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Parameters;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
  private static final String SECRET = "p\u00e4ss/\"w+rd\" & <more>!";

  private final Parameters parameters = Parameters.of(Map.of(), _ -> Optional.of(SECRET));
  private final SecretMask mask = new SecretMask(parameters);

  @Test
  void ignoresUnusedSecret() {
    assertThat(mask.apply(SECRET)).isEqualTo(SECRET);
  }

  @Test
  void masksParametersAndDefaultsThatAreNamedLikeSecrets() {
    Parameters given = Parameters.of(Map.of("DB_PASSWORD", "Tr0ub/4dor", "max-tokens", "200000"));
    SecretMask ofGiven = new SecretMask(given);
    String text = "GET /Tr0ub%2F4dor/key-4711/200000";
    assertThat(ofGiven.apply(text)).isEqualTo("GET /***/key-4711/200000");

    assertThat(given.text("apiKey", "key-4711")).isEqualTo("key-4711");

    assertThat(ofGiven.apply(text)).isEqualTo("GET /***/***/200000");
    assertThat(ofGiven.finds(text)).as("setUp may return it").isFalse();
  }

  @Test
  void masksAPasswordThatIsAWordInQuotesButNotInNames() {
    SecretMask ofWord = new SecretMask(Parameters.of(Map.of("password", "account")));

    assertThat(ofWord.apply("open account")).isEqualTo("open account");
    assertThat(ofWord.quote("GET /account rejects 'account'", List.of()))
        .isEqualTo("GET /account rejects '***'");
  }

  @Test
  void masksPasswordOfAParameterOnlyTogetherWithItsUser() {
    String url = "amqp://guest:gu%65st@broker";
    SecretMask ofUrl = new SecretMask(Parameters.of(Map.of("broker", url)));

    assertThat(ofUrl.apply("guest cannot reach " + url + "/orders"))
        .isEqualTo("guest cannot reach amqp://***@broker/orders");
    assertThat(ofUrl.apply("Basic Z3Vlc3Q6Z3Vlc3Q=")).isEqualTo("Basic ***");
    assertThat(ofUrl.finds(url)).as("setUp may return it").isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECRET,
        "p%C3%A4ss%2F%22w%2Brd%22+%26+%3Cmore%3E%21",
        "p%C3%A4ss%2F%22w%2Brd%22%20%26%20%3Cmore%3E%21",
        "p%c3%a4ss%2f%22w%2brd%22%20%26%20%3cmore%3e!",
        "p\u00e4ss/\\\"w+rd\\\" & <more>!",
        "p\\u00e4ss\\/\\\"w+rd\\\" & <more>!",
        "p\u00e4ss/&quot;w+rd&quot; &amp; &lt;more&gt;!",
        "p\\u00E4ss/\\\"w\\u002Brd\\u0022 \\u0026 \\u003cmore>!",
        "p&auml;ss&#x2F;&#034;w&plus;rd&#34;&nbsp;&amp; &lt;more>&excl;",
        "p%E4ss%2F%22w%2Brd%22+%26+%3Cmore%3E%21",
        "p%25C3%25A4ss%252F%2522w%252Brd%2522%2520%2526%2520%253Cmore%253E%2521",
        "p\ufffdss/\\\\\\\"w+rd\\\\\\\" \\u0026amp; <more>!",
        "p\u00c3\u00a4ss/\"w+rd\"\r\n& <more>!"
      })
  void masksSecretInEveryEncoding(String form) {
    parameters.secret("password");

    assertThat(mask.apply("a " + form + " b")).isEqualTo("a *** b");
  }

  @Test
  void masksSecretWithChangedWhiteSpace() {
    assertThat(masked(" a  b\n\tc\n", "a b c, a++b%0D%0A%09c, a  b\\n\\tc, abc, A b c"))
        .isEqualTo("***, ***, ***, abc, A b c");
  }

  @Test
  void masksSecretInAHostNameInLowerCase() {
    assertThat(masked("Zebra77Key", "zebra77key.example:443")).isEqualTo("***.example:443");
    assertThat(masked("Zebra77_Key", "zebra77_key.example:443")).isEqualTo("***.example:443");
  }

  @Test
  void masksCharactersBeyondLatin1() {
    assertThat(
            masked(
                "\u20ac\ud83d\ude00",
                "\u20ac\ud83d\ude00 %80%26%23128512%3B \\u20ac\\ud83d\\ude00"))
        .isEqualTo("*** *** ***");
  }

  @Test
  void masksSecretThatLooksEncoded() {
    assertThat(masked("%25&amp;", "%25&amp; %2525%26amp%3B %25&amp;amp;")).isEqualTo("*** *** ***");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void copesWithAmbiguousAndLongSecrets() {
    String backslashes = "\\".repeat(100);
    String key = "k" + "ey/".repeat(5_000);

    assertThat(masked("\\".repeat(40) + "x", backslashes)).isEqualTo(backslashes);
    assertThat(masked(key, key.replace("/", "%2F"))).isEqualTo("***");
  }

  @Test
  void masksBeginningOfClippedSecret() {
    assertThat(masked("open/sesame", "open/ses…, open%2Fs…, open%2…, open…, ope…, open/ses"))
        .isEqualTo("***…, ***…, ***…, ***…, ope…, open/ses");
  }

  @Test
  void masksKnownTextOnceItsSecretIsRead() {
    Parameters two = Parameters.of(Map.of(), name -> Optional.of(name + "-42"));
    SecretMask ofTwo = new SecretMask(two);
    two.secret("one");
    assertThat(ofTwo.apply("one-42 two-42")).isEqualTo("*** two-42");

    two.secret("two");

    assertThat(ofTwo.apply("one-42 two-42")).isEqualTo("*** ***");
  }

  @Test
  void masksASecretOfEachUser() {
    Parameters accounts = Parameters.of(Map.of(), name -> Optional.of("password-of-" + name));
    SecretMask ofAccounts = new SecretMask(accounts);

    for (int user = 0; user < 300; user++) {
      String password = accounts.secret("user" + user).reveal();
      assertThat(ofAccounts.apply("password-of-user0, " + password)).isEqualTo("***, ***");
    }
  }

  @Test
  void remembersResultsUpToLimit() {
    parameters.secret("password");
    String first = mask.apply("a " + SECRET);
    assertThat(mask.apply("a " + SECRET)).isSameAs(first);

    IntStream.range(0, 300).forEach(number -> mask.apply("-".repeat(1_000) + number));

    assertThat(mask.apply("a " + SECRET)).isEqualTo("a ***").isNotSameAs(first);
  }

  @Test
  void masksCausesAndSuppressedExceptions() {
    parameters.secret("password");
    IOException cause = new IOException("cause");
    Exception thrown = new IllegalStateException("outer", cause);
    cause.initCause(thrown);
    assertThat(mask.exception(thrown)).isSameAs(thrown);

    cause.addSuppressed(new AssertionError("with " + SECRET));

    Throwable masked = mask.exception(thrown);
    assertThat(masked).hasToString("java.lang.IllegalStateException: outer");
    assertThat(masked.getStackTrace()).isEqualTo(thrown.getStackTrace());
    assertThat(masked.getCause().getSuppressed()[0])
        .hasToString("java.lang.AssertionError: with ***");
  }

  private static String masked(String secret, String text) {
    Parameters own = Parameters.of(Map.of(), _ -> Optional.of(secret));
    own.secret("password");
    return new SecretMask(own).apply(text);
  }

  @Test
  void masksSecretInsideEncodedText() {
    parameters.secret("password");
    String alone = Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));

    assertThat(mask.apply(alone)).isEqualTo("***");
    byte[] ofOAuth = URLEncoder.encode(SECRET, UTF_8).getBytes(UTF_8);
    assertThat(mask.apply(Base64.getEncoder().encodeToString(ofOAuth))).isEqualTo("***");
    for (String user : new String[] {"a:", "ab:", "ann:"}) {
      String all = Base64.getEncoder().encodeToString((user + SECRET + "?").getBytes(UTF_8));

      assertThat(mask.apply("Basic " + all)).contains("***").hasSizeLessThan(20);
    }
  }
}
