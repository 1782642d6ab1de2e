package io.orcastrike.core.internal.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Parameters;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
  private static final String SECRET = "p\u00e4ss/\"w+rd\" & <more>!";

  private final Parameters parameters = Parameters.of(Map.of(), name -> Optional.of(SECRET));
  private final SecretMask mask = new SecretMask(parameters);

  @Test
  void ignoresUnusedSecret() {
    assertThat(mask.apply(SECRET)).isEqualTo(SECRET);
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
        "p\u00e4ss/&quot;w+rd&quot; &amp; &lt;more&gt;!"
      })
  void masksSecretInEveryEncoding(String form) {
    parameters.secret("password");

    assertThat(mask.apply("a " + form + " b")).isEqualTo("a *** b");
  }

  @Test
  void masksSecretInsideEncodedText() {
    parameters.secret("password");
    String alone = Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));

    assertThat(mask.apply(alone)).isEqualTo("***");
    for (String user : new String[] {"a:", "ab:", "ann:"}) {
      String all = Base64.getEncoder().encodeToString((user + SECRET + "?").getBytes(UTF_8));

      assertThat(mask.apply("Basic " + all)).contains("***").hasSizeLessThan(20);
    }
  }
}
