package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a curl command, as browsers copy it. */
final class Curl {
  /** Options that do not change the request. */
  private static final String IGNORED =
      "-[fgikLsSv]+|--(url|compressed|insecure|location|globoff|silent|verbose|include|fail)";

  private Curl() {}

  /**
   * Returns the request of a command; its response is not known.
   *
   * @throws IllegalArgumentException if it is not a curl command, or has no URL
   */
  static Exchange read(String command) {
    if (command.strip().matches("(?s)curl(\\.exe)? \\^\".*")) {
      throw new IllegalArgumentException(
          "the command is quoted for cmd.exe; use the browser's \"Copy as cURL (bash)\"");
    }
    List<String> words = words(command.strip());
    if (words.isEmpty() || !words.getFirst().equals("curl")) {
      throw new IllegalArgumentException("not a curl command; use the browser's \"Copy as cURL\"");
    }
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    List<String> data = new ArrayList<>();
    String method = "";
    String url = "";
    for (int i = 1; i < words.size(); i++) {
      String word = words.get(i);
      String next = i + 1 < words.size() ? words.get(i + 1) : "";
      switch (word) {
        case "-H", "--header" -> {
          String[] field = next.split(":\\s*", 2);
          headers.put(field[0], field.length == 1 ? "" : field[1]);
          i++;
        }
        case "-X", "--request" -> {
          method = next;
          i++;
        }
        case "-d", "--data", "--data-raw", "--data-binary", "--data-ascii" -> {
          data.add(next);
          i++;
        }
        case "-b", "--cookie" -> {
          headers.put("Cookie", next);
          i++;
        }
        case "-u", "--user" -> {
          headers.put("Authorization", basic(next));
          i++;
        }
        case "-A", "--user-agent", "-e", "--referer", "-o", "--output" -> i++;
        default -> {
          if (!word.startsWith("-")) {
            url = word;
          } else if (!word.matches(IGNORED)) {
            throw new IllegalArgumentException(
                "unsupported curl option: "
                    + (word.startsWith("--") ? word : word.replaceFirst("(?s)(-.).*", "$1")));
          }
        }
      }
    }
    if (!url.matches("https?://.+")) {
      throw new IllegalArgumentException("no http(s) URL in the curl command");
    }
    if (!data.isEmpty()) {
      headers.putIfAbsent("Content-Type", "application/x-www-form-urlencoded");
    }
    URI uri = Exchange.parseUri(url.replaceAll("\\\\([\\[\\]{}])", "$1"));
    if (uri.getUserInfo() != null) {
      headers.put("Authorization", basic(uri.getUserInfo()));
    }
    return ExchangeBuilder.builder()
        .method(method.isEmpty() ? data.isEmpty() ? "GET" : "POST" : method)
        .uri(uri)
        .headers(headers)
        .body(String.join("&", data))
        .status(200)
        .answered(uri)
        .responseHeaders(Map.of())
        .responseBody("")
        .build();
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  /** Splits a command as a POSIX shell does, and $'...' as bash does. */
  private static List<String> words(String command) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean isBegun = false;
    for (int i = 0; i < command.length(); i++) {
      char c = command.charAt(i);
      boolean isAnsi = command.startsWith("$'", i);
      if (c == '\'' || c == '"' || isAnsi) {
        int from = isAnsi ? i + 2 : i + 1;
        int end = end(command, from, isAnsi ? '\'' : c, c != '\'');
        String text = command.substring(from, end);
        word.append(isAnsi ? ansi(text) : c == '"' ? text.replaceAll("\\\\(.)", "$1") : text);
        isBegun = true;
        i = end;
      } else if (Character.isWhitespace(c)) {
        if (isBegun) {
          words.add(word.toString());
        }
        word.setLength(0);
        isBegun = false;
      } else if (command.startsWith("\\\n", i)) {
        i++;
      } else if (command.startsWith("\\\r\n", i)) {
        i += 2;
      } else {
        word.append(c == '\\' && i + 1 < command.length() ? command.charAt(++i) : c);
        isBegun = true;
      }
    }
    if (isBegun) {
      words.add(word.toString());
    }
    return words;
  }

  private static String ansi(String text) {
    return Pattern.compile("\\\\u([0-9a-fA-F]{4})")
        .matcher(text)
        .replaceAll(
            code -> Matcher.quoteReplacement("" + (char) Integer.parseInt(code.group(1), 16)))
        .translateEscapes();
  }

  private static int end(String command, int from, char quote, boolean hasEscapes) {
    for (int i = from; i < command.length(); i++) {
      if (command.charAt(i) == quote) {
        return i;
      }
      i += hasEscapes && command.charAt(i) == '\\' ? 1 : 0;
    }
    throw new IllegalArgumentException("unterminated quote in the curl command");
  }
}
