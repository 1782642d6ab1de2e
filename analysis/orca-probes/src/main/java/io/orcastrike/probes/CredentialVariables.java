package io.orcastrike.probes;

import io.orcastrike.core.internal.bundle.TestEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The environment variables with a probe's credentials. */
final class CredentialVariables {
  private final Map<String, String> environment;
  private final String prefix;

  /** Uses the variables with the probe's number after the prefix, if there are any. */
  CredentialVariables(Map<String, String> environment, String prefix, int number) {
    String own = prefix + number + "_";
    this.environment = environment;
    this.prefix = new TestEnvironment(environment).named(own).isEmpty() ? prefix : own;
  }

  /** Applies user and password, if they are set. */
  <T> Optional<T> login(BiFunction<String, String, T> action) {
    String user = get("USER");
    String password = get("PASSWORD");
    if (user.isEmpty() != password.isEmpty()) {
      throw new IllegalArgumentException(
          "only one of %sUSER and %sPASSWORD is set; set both".formatted(prefix, prefix));
    }
    return user.isEmpty() ? Optional.empty() : Optional.of(action.apply(user, password));
  }

  /** Returns a variable's value, the content of the file that its _FILE names, or "" if unset. */
  String get(String suffix) {
    String name = prefix + suffix;
    String value = environment.getOrDefault(name, "");
    String file = environment.getOrDefault(name + "_FILE", "");
    if (value.isEmpty() && file.isEmpty()) {
      for (String variable : List.of(name, name + "_FILE")) {
        if (environment.containsKey(variable)) {
          throw new IllegalArgumentException(variable + " is empty; give it a value, or unset it");
        }
      }
    }
    try {
      return file.isEmpty() ? value : TestEnvironment.content(Path.of(file));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read the file named by " + name + "_FILE: " + e, e);
    }
  }
}
