package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Works out the requests that curl commands make. Their responses are not known. */
public final class Curl {
  /** Programs that only show curl's output. */
  private static final String VIEWERS =
      "jq( .*)?|json_pp|python3? -m ?json.tool|less|(head|grep) .*";

  private static final String DATA = "--data.*|--json";
  private static final String FORM = "--form.*";
  private static final Pattern GLOB = Pattern.compile("(?<!\\\\)(\\{|\\[(\\d+-\\d+|\\w-\\w)[]:])");
  private static final Pattern URL =
      Pattern.compile(
          "(?s)(?:(?<scheme>\\w+)://)?(?:(?<login>[^/?#]*)@)?(?<host>[^/?#]*)"
              + "(?<path>[^?#]*)(?<query>[^#]*).*");

  /** Signs of cmd.exe or PowerShell. By the rules of bash, it would be a different request. */
  private static final Pattern FOR_CMD =
      Pattern.compile(
          "(?m)^curl\\.exe | [\\^`]\r?$"
              + "| \\^\"|\\^\\\\\\^\"|\\^%\\^|\"%\"\\p{XDigit}|[{\\[]\"\"\\w");

  private static final Pattern FOR_BASH =
      Pattern.compile("(?:curl(?:\\.exe)?|\\s-[\\w-]+) +\\$?'| \\\\[ \t]*\r?\n");

  /** What a browser's "Copy all as cURL" lists beside its requests. A host may be named data. */
  private static final String NO_REQUEST =
      "(?is)(data|blob|about|wss?|chrome|[\\w-]+-extension):(?!\\d+([/?].*)?$).*";

  private final CurlOptions options;
  private final CurlBody bodies;

  private Curl(CurlOptions options, Path directory) {
    this.options = options;
    this.bodies = new CurlBody(directory);
  }

  /**
   * Returns the requests of one or more commands, quoted for bash.
   *
   * @param directory the base of relative file names
   * @throws IllegalArgumentException naming what cannot be reproduced
   */
  public static Visit read(String script, Path directory) {
    if (!UTF_8.newEncoder().canEncode(script)) {
      throw new IllegalArgumentException("unpaired surrogate in the curl command");
    }
    String bytes = new String(script.replaceFirst("^\uFEFF", "").getBytes(UTF_8), ISO_8859_1);
    if (FOR_CMD.matcher(bytes).find() && !FOR_BASH.matcher(bytes).find()) {
      throw new IllegalArgumentException(
          "commands for cmd.exe or PowerShell are not supported; use \"Copy as cURL (bash)\"");
    }
    List<Exchange> requests = new ArrayList<>();
    Map<String, Integer> leftOut = new TreeMap<>();
    for (List<String> words : Bash.commands(bytes)) {
      if (words.getFirst().matches("(.*[/\\\\])?curl(\\.exe)?")) {
        for (CurlOptions options : CurlOptions.parse(words.subList(1, words.size()))) {
          List<String> urls = options.values("--url");
          if (urls.size() == 1 && urls.getFirst().matches(NO_REQUEST)) {
            leftOut.merge(urls.getFirst().split(":", 2)[0] + " URLs", 1, Integer::sum);
          } else {
            requests.addAll(new Curl(options, directory).requests());
          }
        }
      } else if (!String.join(" ", words).matches(VIEWERS)) {
        throw new IllegalArgumentException(
            "not a curl command: " + words.getFirst().replaceFirst("(?s)=.*", "=…"));
      }
    }
    if (requests.isEmpty()) {
      throw new IllegalArgumentException("no curl command with an http(s) URL found");
    }
    return Visit.ofAll(requests, leftOut);
  }

  private List<Exchange> requests() {
    List<String> urls = options.values("--url");
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("no URL in the curl command");
    }
    long kinds = List.of(DATA, FORM, "--upload-file").stream().filter(options::has).count();
    if (kinds > 1
        || (options.has("--upload-file") && options.named("--url|--upload-file").size() > 2)) {
      throw new IllegalArgumentException(
          "unsupported: --data, --form and --upload-file combined, or several uploads");
    }
    if (options.has("--range") && !impliedMethod().matches("GET|HEAD")) {
      throw new IllegalArgumentException("unsupported: --range with a body");
    }
    return urls.stream().map(this::request).map(HttpSyntax::enforce).toList();
  }

  private Exchange request(String given) {
    if (Inline.of(given).text().matches("(?s)[–—‘“].*")) {
      throw new IllegalArgumentException("found a typographic dash or quote; type -, ' or \"");
    }
    Matcher url = URL.matcher(withoutGlobs(given));
    String scheme = url.matches() && url.group("scheme") != null ? url.group("scheme") : "http";
    if (!scheme.matches("(?i)https?")
        || !url.group("host").matches("[\\w.-]+(:\\d*)?|\\[[\\w.:\\]-]*")) {
      // A password with a slash in it is taken for a port.
      String host = Inline.of(url.group("host")).text().replaceFirst("(?s):.*", ":…");
      throw new IllegalArgumentException("not an http(s) URL: %s://%s".formatted(scheme, host));
    }
    String address =
        Inline.of(
                scheme.toLowerCase(Locale.ROOT)
                    + "://"
                    + url.group("host")
                    + path(url)
                    + query(url))
            .text();
    Map<String, String> headers = headers(url);
    URI uri = Exchange.parseUri(address);
    List<Field> versions = options.named("--http[12].*");
    String version = versions.isEmpty() ? "" : versions.getLast().name();
    boolean upgrades = version.equals("--http2") && uri.getScheme().equals("http");
    return ExchangeBuilder.builder()
        .method(
            options
                .last("--request")
                .map(method -> Inline.of(method).text())
                .orElseGet(this::impliedMethod))
        .uri(uri)
        .address(address)
        .headers(headers)
        .content(body(headers.getOrDefault("Content-Type", "")))
        .curl(settings())
        .isHttp2(version.startsWith("--http2"))
        .scriptCookies(List.of())
        .responder(Responder.NETWORK)
        .receivedUuids(Set.of())
        .differences(
            upgrades
                ? List.of("HTTP/2 is spoken at once, whereas curl asks to upgrade")
                : List.of())
        .status(200)
        .finalUri(uri)
        .responseHeaders(Map.of())
        .responseContent(new ResponseBody("", uri, false))
        .build();
  }

  private String withoutGlobs(String url) {
    if (options.has("--globoff")) {
      return url;
    }
    if (GLOB.matcher(url).find()) {
      throw new IllegalArgumentException(
          "unsupported URL pattern: {…} or […]; fill in the value, or add --globoff to send it");
    }
    return url.replaceAll("\\\\([\\[\\]{}])", "$1");
  }

  private String path(Matcher url) {
    String path = url.group("path").isEmpty() ? "/" : url.group("path");
    if (!options.has("--path-as-is")) {
      path = path.replaceAll("/\\.(?=/)", "").replaceFirst("/\\.$", "/");
      for (String before = ""; !before.equals(path); ) {
        before = path;
        path = path.replaceFirst("(^|/[^/]*)/\\.\\.(/|$)", "/");
      }
    }
    String file = options.last("--upload-file").orElse("").replaceFirst(".*[/\\\\]", "");
    return path.endsWith("/")
        ? path + URLEncoder.encode(file, ISO_8859_1).replace("+", "%20")
        : path;
  }

  private String query(Matcher url) {
    boolean isData = options.has("--get") && options.has(DATA);
    String more = bodies.joined(options.named(isData ? DATA : "--url-query"));
    String query = url.group("query");
    if (more.isEmpty() || query.equals("?") || query.endsWith("&")) {
      return query + more;
    }
    return query + (query.isEmpty() ? "?" : "&") + more;
  }

  private String impliedMethod() {
    if (options.has("--head")) {
      return "HEAD";
    }
    if (options.has("--upload-file")) {
      return "PUT";
    }
    return postsData() || options.has(FORM) ? "POST" : "GET";
  }

  private boolean postsData() {
    return options.has(DATA) && !options.has("--get");
  }

  private RecordedBody body(String type) {
    if (options.has(FORM)) {
      return new Multipart(options.named(FORM).stream().map(bodies::part).toList());
    }
    return postsData()
        ? bodies.of(options.named(DATA), type)
        : options.last("--upload-file").map(bodies::file).orElse(RecordedBody.NONE);
  }

  /** {@code Name:} removes a header that curl would add, and {@code Name;} sends an empty one. */
  private Map<String, String> headers(Matcher url) {
    Map<String, String> headers = impliedHeaders(url);
    Map<String, String> given = Headers.newMap();
    for (String option : options.values("--header")) {
      String lines = option.startsWith("@") ? bodies.read(option.substring(1)) : option;
      for (String line : lines.lines().filter(each -> !each.isBlank()).toList()) {
        String[] field = line.split(":", 2);
        if (!line.matches("(?s)[\\w!#$%&'*+.^`|~-]+(:.*|;\\s*)")) {
          throw new IllegalArgumentException(
              "--header must be NAME: VALUE, was " + line.replaceFirst("(?s)(?<=.)[:= ].*", "…"));
        }
        String name = field[0].replaceFirst(";\\s*", "");
        headers.remove(name);
        if (field.length == 1 || !field[1].isBlank()) {
          Headers.add(given, name, field.length == 1 ? "" : field[1].trim());
        }
      }
    }
    headers.putAll(given);
    return headers;
  }

  private Map<String, String> impliedHeaders(Matcher url) {
    Map<String, String> headers = Headers.newMap();
    headers.put("Accept", options.has("--json") ? "application/json" : "*/*");
    if (options.has("--json") || postsData()) {
      headers.put("Content-Type", options.has("--json") ? "application/json" : Field.FORM);
    }
    if (url.group("login") != null) {
      String login = PercentEncoding.decode(url.group("login"), ISO_8859_1);
      headers.put("Authorization", basic(login.contains(":") ? login : login + ":"));
    }
    // Without a password, curl asks for it, and so does the test.
    options
        .last("--user")
        .ifPresent(
            user -> headers.put("Authorization", basic(user.contains(":") ? user : user + ":?")));
    options
        .last("--oauth2-bearer")
        .ifPresent(token -> headers.put("Authorization", "Bearer " + token));
    options.last("--user-agent").ifPresent(agent -> headers.put("User-Agent", agent));
    options.last("--referer").ifPresent(from -> headers.put("Referer", from.replace(";auto", "")));
    options.last("--range").ifPresent(range -> headers.put("Range", "bytes=" + range));
    for (String cookies : options.values("--cookie")) {
      if (!cookies.isEmpty() && !cookies.contains("=")) {
        throw new IllegalArgumentException("unsupported: --cookie with a file; use NAME=VALUE");
      }
      headers.merge("Cookie", cookies, (first, second) -> first + ";" + second);
    }
    headers.values().removeIf(String::isEmpty);
    return headers;
  }

  private static String basic(String login) {
    return BasicAuth.header(login.getBytes(ISO_8859_1));
  }

  private CurlSettings settings() {
    String redirects = options.has("--location") ? options.last("--max-redirs").orElse("") : "0";
    return new CurlSettings(
        redirects.matches("0|[1-9]\\d?")
            ? OptionalInt.of(Integer.parseInt(redirects))
            : OptionalInt.empty(),
        options.has("--insecure"),
        options.values("--resolve").stream().map(Curl::hostAndAddress).toList());
  }

  private static Field hostAndAddress(String entry) {
    if (!entry.matches("[\\w.-]+:\\d+:[^,]+")) {
      throw new IllegalArgumentException("--resolve must be HOST:PORT:ADDRESS, was " + entry);
    }
    String[] parts = entry.split(":", 3);
    return new Field(parts[0], parts[2].replaceAll("[\\[\\]]", ""));
  }
}
