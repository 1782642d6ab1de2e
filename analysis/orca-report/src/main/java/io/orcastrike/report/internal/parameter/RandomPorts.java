package io.orcastrike.report.internal.parameter;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.internal.wording.Origins;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the ports that may change in every build, and so say nothing about what was tested:
 * those of this machine, and those from the range that operating systems and Docker choose from.
 */
final class RandomPorts {
  /** The start of Linux's range. Those of macOS and Windows lie above it. */
  private static final int FIRST = 32_768;

  private static final int LAST = 65_535;

  /** A host and a port anywhere in a text. A number is no host, so {@code 1:50000} is a range. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(\\[[\\w:.%]++]|(?<![\\w.-])(?!\\d++:)[\\w.-]++|(?<![\\w:])::1):(\\d{1,5})(?![\\w.])");

  private static final Pattern THIS_MACHINE =
      Pattern.compile(
          "(?i)(.+\\.)?localhost\\.?|\\[?((::ffff:)?127(\\.\\d+){3}|0\\.0\\.0\\.0|[0:]+:[01]?)]?");

  /** Has the word "port", as {@code dbPort} and {@code DB_PORT} do, but not {@code export}. */
  private static final Pattern PORT_NAME =
      Pattern.compile("(?:(?<![A-Za-z])(?:port|PORT)|Port)(?![a-z])");

  private RandomPorts() {}

  /** Returns a run's parameters without those that are such a port, and with * in addresses. */
  static Map<String, String> removeFrom(RunInfo run) {
    Map<String, String> parameters = new HashMap<>(run.parameters());
    parameters.entrySet().removeIf(each -> isRandom(each.getKey(), each.getValue(), run));
    parameters.replaceAll((_, value) -> ADDRESS.matcher(value).replaceAll(RandomPorts::shown));
    return parameters;
  }

  private static String shown(MatchResult address) {
    boolean isRandom = isRandom(address.group(1), Integer.parseInt(address.group(2)));
    return Matcher.quoteReplacement(isRandom ? address.group(1) + ":*" : address.group());
  }

  /** A port that is a parameter of its own belongs to the host that the run called on it. */
  private static boolean isRandom(String name, String value, RunInfo run) {
    if (!PORT_NAME.matcher(name).find() || !value.matches("\\d{1,5}")) {
      return false;
    }
    int port = Integer.parseInt(value);
    return run.targets().stream()
        .flatMap(Origins::address)
        .filter(called -> called.port() == port)
        .map(called -> isRandom(called.host(), port))
        .findFirst()
        .orElse(isInRange(port) || ParameterNames.match(name, "port"));
  }

  private static boolean isRandom(String host, int port) {
    return isInRange(port) || THIS_MACHINE.matcher(host).matches();
  }

  private static boolean isInRange(int port) {
    return port >= FIRST && port <= LAST;
  }
}
