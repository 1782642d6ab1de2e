package io.orcastrike.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Generates what the {@link Shop} serves and what the peers send, the same in every run. */
final class ShopFiles {
  static final int EVENTS = 200;

  private static final String LETTERS = "etaoinshrdlucmfwyp";
  private static final String HEADERS =
      """
      Accept: text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8
      Accept-Language: en-GB,en;q=0.9,de;q=0.8
      Cache-Control: max-age=0
      Priority: u=0, i
      Sec-Ch-Ua: "Chromium";v="140", "Not=A?Brand";v="24"
      Sec-Ch-Ua-Mobile: ?0
      Sec-Ch-Ua-Platform: "Linux"
      Sec-Fetch-Dest: document
      Sec-Fetch-Mode: navigate
      Sec-Fetch-Site: same-origin
      Upgrade-Insecure-Requests: 1
      User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/140.0.0.0 Safari/537.36
      """;

  private final Random random = new Random(1);
  private final List<String> words = Stream.generate(this::newWord).limit(600).toList();

  private ShopFiles() {}

  /** Writes what the peers send into a folder, and what is served into its {@code www}. */
  static void write(Path folder) throws IOException {
    ShopFiles files = new ShopFiles();
    files.writeSent(folder);
    files.writeServed(Files.createDirectories(folder.resolve("www")));
  }

  private void writeSent(Path folder) throws IOException {
    String order = "{\"customer\":%s,\"email\":%s,\"city\":%s,\"items\":";
    Files.writeString(folder.resolve("order-1k.txt"), order + items(4) + "}");
    Files.writeString(folder.resolve("order-100k.txt"), order + items(500) + "}");
    Files.writeString(folder.resolve("headers.txt"), HEADERS);
    Files.writeString(
        folder.resolve("people.csv"),
        "name,email,city\n"
            + repeat(1_000, i -> "%s,u%s@example.com,%s\n".formatted(words(2), i, words(1))));
  }

  private void writeServed(Path www) throws IOException {
    for (var size : List.of(Map.entry("1k", 4), Map.entry("100k", 500), Map.entry("2m", 10_000))) {
      // As usual, the fields for paging come last.
      Files.writeString(
          www.resolve(size.getKey() + ".json"),
          "{\"items\":%s,\"total\":%s,\"page\":1,\"state\":\"open\",\"next\":\"c-4711\"}"
              .formatted(items(size.getValue()), size.getValue()));
    }
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(www.resolve("page.gz")))) {
      out.write(page().getBytes(UTF_8));
    }
    IntFunction<String> order =
        i ->
            "<Order id=\"%s\"><Status>open</Status><Name>%s</Name><Text>%s</Text></Order>"
                .formatted(i, words(3), words(6));
    Files.writeString(
        www.resolve("soap.xml"),
        "<Envelope><Body><Orders>%s</Orders><Total>80</Total></Body></Envelope>"
            .formatted(repeat(80, order)));
    IntFunction<String> event =
        _ ->
            "data: {\"id\":\"c1\",\"choices\":[{\"delta\":{\"content\":\"%s\"}}]}\n\n"
                .formatted(words(1));
    Files.writeString(www.resolve("events"), repeat(EVENTS, event));
    Files.writeString(www.resolve("small"), "x".repeat(100));
    byte[] noise = new byte[1_000_000];
    random.nextBytes(noise);
    Files.write(www.resolve("1m.bin"), noise);
  }

  private String page() {
    IntFunction<String> card =
        i ->
            """
            <li class="card" data-id="%1$s"><a href="/items/%1$s"><img src="/i/%1$s.png" alt="%2$s"></a>\
            <h3>%3$s</h3><p class="text">%4$s</p><span class="price">%1$s €</span></li>
            """
                .formatted(i, words(2), words(3), words(22));
    return """
    <!doctype html><html><head><meta charset="utf-8"><title>Shop</title></head><body>
    <h1>Tea</h1><ul>%s</ul><form id="buy" method="post" action="/post">
    <input type="hidden" name="csrf" value="f00d4711"><input name="count" value="1">
    <select name="size"><option selected>S</option><option>L</option></select></form>
    <footer>Signed in as Ann</footer></body></html>
    """
        .formatted(repeat(300, card));
  }

  /** Returns a JSON array with about 200 bytes for each item. */
  private String items(int count) {
    return IntStream.range(0, count).mapToObj(this::item).collect(joining(",", "[", "]"));
  }

  private String item(int id) {
    return """
    {"id":%s,"name":"%s","price":%s,"inStock":%s,"tags":["%s"],\
    "seller":{"id":%s,"city":"%s"},"text":"%s"}\
    """
        .formatted(
            id,
            words(3),
            random.nextInt(100, 100_000) / 100.0,
            id % 3 > 0,
            words(3).replace(" ", "\",\""),
            random.nextInt(1_000),
            words(1),
            words(7));
  }

  private String words(int count) {
    return random.ints(count, 0, words.size()).mapToObj(words::get).collect(joining(" "));
  }

  private String newWord() {
    return repeat(
        random.nextInt(3, 10), _ -> "" + LETTERS.charAt(random.nextInt(LETTERS.length())));
  }

  private static String repeat(int count, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(joining());
  }
}
