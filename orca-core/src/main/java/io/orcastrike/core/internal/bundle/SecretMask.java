package io.orcastrike.core.internal.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Secret;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Masks the secrets that a test has requested in text, including their encoded forms. */
public final class SecretMask implements UnaryOperator<String> {
  private static final String MASK = "***";

  /** Shorter Base64 fragments would match too much unrelated text. */
  private static final int MIN_LENGTH = 6;

  private final Parameters parameters;
  private volatile Encodings known = new Encodings(Set.of(), List.of());

  /** Secrets and their encoded forms. */
  private record Encodings(Set<Secret> secrets, List<SecretPattern> patterns) {}

  public SecretMask(Parameters parameters) {
    this.parameters = parameters;
  }

  @Override
  public String apply(String text) {
    String masked = text;
    for (SecretPattern secret : secrets()) {
      masked = secret.replace(masked, MASK);
    }
    return masked;
  }

  private List<SecretPattern> secrets() {
    Set<Secret> revealed = parameters.revealed();
    Encodings forms = known;
    if (!forms.secrets().equals(revealed)) {
      forms = new Encodings(revealed, patterns(revealed));
      known = forms;
    }
    return forms.patterns();
  }

  /** Sorts longest first, so that a secret that contains another is fully masked. */
  private static List<SecretPattern> patterns(Set<Secret> secrets) {
    return secrets.stream()
        .map(Secret::reveal)
        .flatMap(secret -> Stream.concat(Stream.of(secret.strip()), inBase64(secret)))
        .filter(text -> !text.isEmpty())
        .distinct()
        .sorted(Comparator.comparingInt((String text) -> -text.length()))
        .map(SecretPattern::new)
        .toList();
  }

  /**
   * Encodes the secret alone and as part of a longer value, such as name and password. In a longer
   * value, the outer characters depend on the neighboring bytes, and the inner ones on the offset.
   */
  private static Stream<String> inBase64(String secret) {
    byte[] bytes = secret.getBytes(UTF_8);
    Stream<String> within =
        IntStream.range(0, 3)
            .mapToObj(
                before -> {
                  byte[] all = new byte[before + bytes.length];
                  System.arraycopy(bytes, 0, all, before, bytes.length);
                  return Base64.getEncoder()
                      .encodeToString(all)
                      .substring((8 * before + 5) / 6, 8 * all.length / 6);
                });
    return Stream.concat(Stream.of(Base64.getEncoder().encodeToString(bytes)), within)
        .filter(form -> form.length() >= MIN_LENGTH)
        .flatMap(form -> Stream.of(form, form.replace('+', '-').replace('/', '_')));
  }

  /** Tells whether a text holds a secret. */
  public boolean finds(String text) {
    return !apply(text).equals(text);
  }
}
