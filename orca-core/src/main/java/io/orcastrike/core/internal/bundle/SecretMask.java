package io.orcastrike.core.internal.bundle;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Secret;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Masks the secrets that a test has requested in text, including their encoded forms. */
public final class SecretMask implements UnaryOperator<String> {
  private static final String MASK = "***";

  private final Parameters parameters;
  private volatile Encodings known = new Encodings(Set.of(), List.of());

  /** Secrets and their encoded forms. */
  private record Encodings(Set<Secret> secrets, List<String> texts) {}

  public SecretMask(Parameters parameters) {
    this.parameters = parameters;
  }

  @Override
  public String apply(String text) {
    String masked = text;
    for (String secret : secrets()) {
      masked = masked.replace(secret, MASK);
    }
    return masked;
  }

  private List<String> secrets() {
    Set<Secret> revealed = parameters.revealed();
    Encodings forms = known;
    if (!forms.secrets().equals(revealed)) {
      forms = new Encodings(revealed, texts(revealed));
      known = forms;
    }
    return forms.texts();
  }

  /** Sorts longest first, so that a secret that contains another is fully masked. */
  private static List<String> texts(Set<Secret> secrets) {
    return secrets.stream()
        .map(Secret::reveal)
        .filter(secret -> !secret.isEmpty())
        .flatMap(SecretForms::of)
        .distinct()
        .sorted(Comparator.comparingInt((String text) -> -text.length()))
        .toList();
  }

  /** Tells whether a text holds a secret. */
  public boolean finds(String text) {
    return !apply(text).equals(text);
  }
}
