package io.orcastrike.http.internal.session;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.tls.KeyFiles;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The keys of a store, and the test's choice among them for each user.
 *
 * @param keys by their aliases, which a store has in lower case
 */
public record UserKeys(
    Path store, Map<String, PrivateKeyEntry> keys, Function<Iteration, String> choice) {
  /** Asks the test for the alias of an iteration's user, and returns it as the store has it. */
  String aliasOf(Iteration iteration) {
    String alias = String.valueOf(choice.apply(iteration)).toLowerCase(Locale.ROOT);
    if (!keys.containsKey(alias)) {
      throw new UsageException(
          "clientCertificates(...): key store %s: %s".formatted(store, KeyFiles.noKey(alias)));
    }
    return alias;
  }
}
