package io.orcastrike.http.internal.cookie;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.encoding.BoundedCache;
import java.io.IOException;
import java.net.IDN;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The domains under which anybody can register a name, such as {@code co.uk}.
 *
 * <p>Reads the copy of publicsuffix.org's list that comes with the JDK and is updated with it: a
 * ZIP file with an entry for each top-level domain, and a type byte before each rule. The Java
 * libraries for this list are either unmaintained or bring large dependencies.
 *
 * <p>Safe for use by many threads.
 */
final class PublicSuffixes {
  private static final Path LIST =
      Path.of(System.getProperty("java.home"), "lib", "security", "public_suffix_list.dat");
  private static final BoundedCache<String, Set<String>> RULES =
      new BoundedCache<>(PublicSuffixes::read);

  private PublicSuffixes() {}

  /** Tells whether a domain, in lower-case ASCII, is a public suffix. */
  static boolean contains(String domain) {
    String plain = domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain;
    String name = plain.contains("xn--") ? IDN.toUnicode(plain) : plain;
    int dot = name.indexOf('.');
    if (dot < 0) {
      return true;
    }
    Set<String> rules = RULES.of(name.substring(name.lastIndexOf('.') + 1));
    return rules.contains(name)
        || (rules.contains("*" + name.substring(dot)) && !rules.contains("!" + name));
  }

  private static Set<String> read(String topLevel) {
    try (ZipFile list = new ZipFile(LIST.toFile())) {
      ZipEntry entry = list.getEntry(topLevel);
      byte[] rules = entry == null ? new byte[0] : list.getInputStream(entry).readAllBytes();
      return new String(rules, UTF_8).lines().map(String::trim).collect(Collectors.toSet());
    } catch (IOException e) {
      return Set.of(); // a runtime without the list: only top-level domains are known
    }
  }
}
