package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates curl commands for bash, with random options, values and quoting. */
final class CurlCommands {
  static final String PASSWORD = "Pw-0f.ann";
  static final String KEY = "Zk3vQ9xT7bLm2Rw8YcN4hJ6s";

  private static final List<String> PIECES =
      List.of(
          "a", "Lamp", "7", " ", "&", "=", "+", "%", "%20", "%s", "ö", "€", "🐋", "'", "\"",
          "\"\"\"", "\\", "\\n", "\\u0041", "$x", "`", "!", "*", "~", ",", "/", ":", "?", "#", "{",
          "}", "[", "|", "^", "-");

  private final Random random;
  private final String authority;
  private final Path folder;

  CurlCommands(long seed, String authority, Path folder) throws IOException {
    this.random = new Random(seed);
    this.authority = authority;
    this.folder = folder;
    Files.writeString(folder.resolve("cart.json"), "{\r\n  \"item\": \"lämp\"\n}\n");
    Files.writeString(folder.resolve("note.txt"), "one & two\nthree ");
    Files.writeString(folder.resolve("latin.xml"), "<a>Köln</a>\n", ISO_8859_1);
    Files.writeString(folder.resolve("headers"), "X-One: 1\nX-Two: 2\n");
    for (String name : List.of("small.png", "large.bin")) {
      byte[] bytes = new byte[name.startsWith("small") ? 600 : 70_000];
      random.nextBytes(bytes);
      Files.write(folder.resolve(name), bytes);
    }
  }

  /** Returns one or more commands. */
  String next() {
    return switch (random.nextInt(12)) {
      case 0 ->
          "curl " + arguments() + pick(" ;\n", "\n\n# it's next\n", " && ") + "curl " + arguments();
      case 1 -> "curl " + arguments() + pick(" --next ", " -: ") + arguments();
      case 2 -> "curl -d a=1 " + quote(url()) + " " + quote(url()) + pick("", " >/dev/null 2>&1");
      default -> "curl " + arguments();
    };
  }

  private String arguments() {
    List<String> words = new ArrayList<>();
    words.add(pick("", "--url ") + quote(url()));
    words.add(body());
    words.add(
        pick("", "-s", "-sSL", "--location", "--compressed", "-k -i", "-m 50", "-o /dev/null"));
    words.add(login());
    Stream.generate(this::header).limit(random.nextInt(4)).forEach(words::add);
    Collections.shuffle(words, random);
    words.removeIf(String::isEmpty);
    return String.join(pick(" ", " \\\n  "), words);
  }

  private String url() {
    return pick("http://", "http://", "", "http://ann:" + PASSWORD + "@")
        + authority
        + pick(
            "",
            "/",
            "/cart/7",
            "/a%20b/K%F6ln",
            "/a/../b/./c",
            "/a//b;v=1",
            "/moved",
            "/a,b:c@d",
            "/models/gemini-1.5-pro:generate",
            "/users/ann%40shop2.example+1")
        + pick(
            "",
            "",
            "?",
            "?wsdl",
            "?a=1&b=2&a=3",
            "?city=K%F6ln&q=a+b",
            "?a=%2f&&b=&=c",
            "?_=1700000000000",
            "?f\\[a\\]=\\{1|2\\}^\"",
            "?ids[]=1,2",
            "?off=5%",
            "?key=" + KEY,
            "?v&api_key=" + KEY,
            "?q=" + URLEncoder.encode(text(), UTF_8).replace("+", pick("+", "%20")))
        + pick("", "", "#top");
  }

  private String login() {
    return switch (random.nextInt(12)) {
      case 0 -> option("-u", "--user", "ann:" + PASSWORD);
      case 1 -> option("-u", "--user", KEY + ":");
      case 2 ->
          option("-H", "--header", "Authorization: " + pick("Bearer ", "bearer ", "Token ") + KEY);
      case 3 -> option("-b", "--cookie", pick("theme=dark", "a=1; SESSION=" + KEY + "; b="));
      case 4 -> option("-H", "--header", "X-Api-Key: " + KEY);
      default -> "";
    };
  }

  private String header() {
    return switch (random.nextInt(8)) {
      case 0 -> option("-A", "--user-agent", "app/3 (x; y)");
      case 1 -> option("-e", "--referer", "http://shop.example/?a=1");
      case 2 -> pick("-H @headers", "-H 'x-tenant;'", "-H Accept:", "-H 'X-None:'");
      case 3, 4 -> option("-H", "--header", "X-Note:" + pick("", " ") + "a" + text());
      default ->
          option(
              "-H",
              "--header",
              pick(
                  "Accept: text/html",
                  "accept-language: de",
                  "Accept-Version: 2",
                  "If-None-Match: \"a\"",
                  "Cache-Control: no-cache",
                  "Origin: http://app.example"));
    };
  }

  private String body() {
    String method = pick("", "", "", "-XPUT ", "--request PATCH ", "-X DELETE ", "-sX REPORT ");
    return switch (random.nextInt(12)) {
      case 0 ->
          pick(
              "",
              "-I",
              "-r 0-99",
              "-X POST -H 'Content-Type: application/json'",
              "-H 'Host: blue.example'");
      case 1 -> method + "--json " + quote(json());
      case 2, 3 -> method + type() + option("-d", pick("--data-raw", "--data-binary"), json());
      case 4 -> method + type() + "--data-raw " + quote(text() + pick("", "\n", "\r\n\t") + text());
      case 5, 6 -> method + data() + " " + data();
      case 7 -> pick("-G ", "--get ") + "-d a=1 --data-urlencode " + quote("q=" + text());
      case 8, 9 -> method + part() + " " + part();
      case 10 ->
          type()
              + pick("-d @", "--data-binary @", "-T ")
              + pick("cart.json", "note.txt", "latin.xml");
      default ->
          pick(
              "--data-binary @small.png",
              "--data-binary $'\\xf6\\1\\e\\cA\\q'",
              "-d ''",
              "-d=1",
              "--data-binary " + quote("@" + folder.resolve("large.bin")),
              "-d -1 -d --get",
              multipart());
    };
  }

  private String type() {
    return pick(
        "",
        "-H Content-Type: ",
        "-H 'content-type: application/json' ",
        "-H 'Content-Type: application/json; charset=utf-8' ",
        "-H 'Content-Type: text/plain' ");
  }

  private String json() {
    String text = text().replace("\\", "\\\\").replace("\"", "\\\"");
    return pick("", "", " ", "\n")
        + pick(
                "{\"text\":\"%s\",\"max_tokens\":256}",
                "[\n  1.10,\n\t\"%s\", \"\\u00e4\\/\"  \n]",
                "{\"password\": \"" + PASSWORD + "\", \"note\": \"%s\"}",
                "{\"a\":1}\n{\"b\":\"%s\"}")
            .formatted(text)
        + pick("", "", "\n", " ");
  }

  private String data() {
    return switch (random.nextInt(4)) {
      case 0 -> "--data-urlencode " + quote(pick("q=", "=") + text());
      case 1 -> pick("--data-urlencode note@note.txt", "--data-urlencode 'a b'", "-d @note.txt");
      case 2 -> option("-d", "--data", "q=" + URLEncoder.encode(text(), UTF_8));
      default ->
          option(
              "-d",
              "--data-ascii",
              pick("a=1&b", "city=K%F6ln", "password=" + PASSWORD, "a,b=c d=1"));
    };
  }

  private String part() {
    String escaped = text().replace("\\", "\\\\").replace("\"", "\\\"");
    return random.nextInt(5) == 0
        ? "--form-string " + quote("raw=@;" + text())
        : option(
            "-F",
            "--form",
            pick(
                "note=\"" + escaped + "\"",
                "a= b c ",
                "empty=",
                "größe=1",
                "pwd=" + PASSWORD,
                "meta={\"a\":1};type=application/json",
                "t=a;type=text/plain; charset=utf-8",
                "t=<note.txt",
                "t=<latin.xml",
                "t=a;filename=a.txt",
                "t=a;filename=a.bin",
                "f=@" + folder.resolve("small.png"),
                "f=@\"" + folder.resolve("cart.json") + "\"",
                "f=@" + folder.resolve("note.txt") + ";filename=b.csv;type=text/csv",
                "f=@" + folder.resolve("note.txt") + ";filename=b"));
  }

  /** As a browser copies it. */
  private String multipart() {
    String part = "--b0\r\nContent-Disposition: form-data; name=\"a\"%s\r\n\r\n%s\r\n";
    String more = pick("; filename=\"a.csv\"\r\nContent-Type: text/csv", "\r\nContent-ID: 1");
    return "-H 'Content-Type: multipart/form-data; boundary=b0' --data-raw "
        + quote(
            part.formatted("", pick("", "\r\n", text()))
                + part.formatted(more, text())
                + "--b0--\r\n");
  }

  private String text() {
    return random
        .ints(1 + random.nextInt(6), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(joining());
  }

  private String option(String shortName, String longName, String value) {
    return pick(shortName, shortName + " ", longName + " ") + quote(value);
  }

  private String quote(String word) {
    return switch (random.nextInt(6)) {
      case 0 -> '"' + word.replaceAll("[$`\"]|\\\\(?![a-z])", "\\\\$0") + '"';
      case 1 -> word.replaceAll("[^\\w\n]", "\\\\$0").replace("\n", "$'\\n'");
      case 2 -> "$'" + word.codePoints().mapToObj(this::escape).collect(joining()) + "'";
      default -> "'" + word.replace("'", "'\\''") + "'";
    };
  }

  private String escape(int c) {
    String text = Character.toString(c);
    if (text.matches("[ -~&&[^!'\\\\]]")) {
      return text;
    }
    return pick(
        HexFormat.of().withPrefix("\\x").formatHex(text.getBytes(UTF_8)),
        (c > 0xffff ? "\\U%08x" : "\\u%04x").formatted(c),
        text.replaceAll("['\\\\]", "\\\\$0").replace("\n", "\\n").replace("\r", "\\015"));
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
