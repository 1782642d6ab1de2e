package io.orcastrike.http.internal.cookie;

import io.orcastrike.api.internal.Resources;
import java.net.IDN;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The domains under which anybody can register a name, such as {@code co.uk}, according to the <a
 * href="https://publicsuffix.org/list/">Public Suffix List</a>.
 *
 * <p>Safe for use by many threads.
 */
final class PublicSuffixes {
  /** The build copies it next to this class. */
  private static final String LIST = "effective_tld_names.dat";

  private static final Set<String> RULES = read();

  private PublicSuffixes() {}

  /** Tells whether a domain, in lower-case ASCII, is a public suffix. */
  static boolean contains(String domain) {
    String plain = domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain;
    String name = plain.contains("xn--") ? IDN.toUnicode(plain) : plain;
    int dot = name.indexOf('.');
    return dot < 0
        || RULES.contains(name)
        || (RULES.contains("*" + name.substring(dot)) && !RULES.contains("!" + name));
  }

  private static Set<String> read() {
    return Resources.text(LIST, PublicSuffixes.class::getResourceAsStream)
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("//"))
        .collect(Collectors.toUnmodifiableSet());
  }
}
