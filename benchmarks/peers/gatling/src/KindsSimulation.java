import static io.gatling.javaapi.core.CoreDsl.*;
import static io.gatling.javaapi.http.HttpDsl.*;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.Choice;
import io.gatling.javaapi.core.FeederBuilder;
import io.gatling.javaapi.core.Simulation;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Each kind of work as Gatling's documentation writes it. */
public class KindsSimulation extends Simulation {
  public record Seller(int id, String city) {}

  public record Item(int id, String name, double price, boolean inStock, List<String> tags, Seller seller, String text) {}

  public record Items(List<Item> items, int total, int page, String state, String next) {}

  public record Order(String customer, String email, String city, List<Item> items) {}

  static final ObjectMapper MAPPER = new ObjectMapper();

  private final Map<String, String> urls = fields("urls.txt");
  private final List<Choice.WithKey> works = new ArrayList<>();

  public KindsSimulation() throws IOException {
    addJson();
    addPosts();
    addPages();
    addTransfers();
    addStreams();
    add("browser", exec(http("item").get(urls.get("browser") + "/old/#{randomInt(0,1000)}")
        .headers(fields("headers.txt")).queryParam("q", "green tea").queryParam("page", 2)));

    ChainBuilder next = exec(
        http("next").get(s -> System.getenv("PEER_URL") + "/next?" + (s.isFailed() ? "failed" : "done"))
            .requestTimeout(Duration.ofHours(1))
            .check(regex("(.+) ").saveAs("kind"), regex(" (.+)").transform(ms -> Duration.ofMillis(Long.parseLong(ms))).saveAs("turn")),
        exec(s -> s.markAsSucceeded()));
    setUp(scenario("work").exec(http("login").get(urls.get("browser") + "/login"))
        .forever().on(next, doSwitch("#{kind}").on(works))
        .injectOpen(atOnceUsers(Integer.parseInt(System.getenv("PEER_CONNECTIONS")))))
        // No request to Gatling's own site, and no 304 in place of a body.
        .protocols(http.baseUrl(urls.get("plain")).disableWarmUp().disableCaching().acceptEncodingHeader("gzip").enableHttp2());
  }

  private void addJson() {
    for (String size : List.of("1k", "100k", "2m")) {
      HttpRequestActionBuilder get = http(size).get("/" + size + ".json");
      add("json-one-" + size, exec(get.check(jmesPath("next").saveAs("a"))));
      add("json-four-" + size, exec(get.check(jmesPath("state").is("open"), jmesPath("next").saveAs("a"),
          jmesPath("total").ofInt().saveAs("b"), jmesPath("items[2].id").ofInt().saveAs("c"))));
      add("json-list-" + size, exec(get.check(jmesPath("items[].id").ofList().saveAs("a"))));
      add("json-record-" + size, exec(get.check(bodyBytes().transform(bytes -> call(() -> MAPPER.readValue(bytes, Items.class))).saveAs("a"))));
    }
  }

  private void addPosts() throws IOException {
    FeederBuilder<String> people = csv(absolute("people.csv")).circular();
    HttpRequestActionBuilder post = http("post").post("/post");
    for (String size : List.of("1k", "100k")) {
      Path template = Files.writeString(Path.of(System.getenv("PEER_OUT"), size + ".json"), Files.readString(Path.of("order-" + size + ".txt"))
          .formatted("#{name.jsonStringify()}", "#{email.jsonStringify()}", "#{city.jsonStringify()}"));
      add("post-template-" + size, feed(people).exec(post.body(ElFileBody(template.toString())).asJson()));
    }
    List<Item> items = MAPPER.readValue(Path.of("www/100k.json").toFile(), Items.class).items();
    add("post-record-100k", feed(people).exec(post.body(ByteArrayBody(s -> call(() ->
        MAPPER.writeValueAsBytes(new Order(s.getString("name"), s.getString("email"), s.getString("city"), items))))).asJson()));
  }

  private void addPages() {
    HttpRequestActionBuilder page = http("page").get("/page");
    add("html-unread", exec(page));
    add("html-contains", exec(page.check(substring("Signed in as"))));
    add("html-regex", exec(page.check(substring("Signed in as"), regex("name=\"csrf\" value=\"(\\w+)\"").saveAs("a"))));
    add("html-css", exec(page.check(css("input[name=csrf]", "value").saveAs("a"))));
    add("html-checks-form", exec(page.check(css("footer"), css(".error").notExists(), form("#buy").saveAs("a"))));
    add("xml-xpath", exec(http("soap").get("/soap.xml").check(xpath("//Total").is("80"), xpath("//Order[3]/@id").saveAs("a"))));
  }

  private void addTransfers() {
    add("small", exec(http("small").get("/small")));
    // Gatling discards a body that no check reads.
    add("download", exec(http("download").get("/1m.bin")));
    add("download-plain-get", exec(http("download").get("/1m.bin")));
    add("download-tls", exec(http("download").get(urls.get("tls") + "/1m.bin")));
    add("h2-small", exec(http("h2").get(urls.get("h2") + "/small")));
    add("h2-100k", exec(http("h2").get(urls.get("h2") + "/100k.json")));
    add("h2-download", exec(http("h2").get(urls.get("h2") + "/1m.bin")));
    add("upload", exec(http("upload").post("/post").formParam("title", "Photo").formUpload("file", absolute("www/1m.bin"))));
  }

  private void addStreams() throws IOException {
    works.add(onCase("websocket").then(
        exec(ws("open").connect(urls.get("echo"))),
        during("#{turn}").on(ws("echo").sendText(Files.readString(Path.of("www/1k.json")))
            .await(10).on(ws.checkTextMessage("echo").check(jmesPath("state").is("open")))),
        exec(ws("close").close())));
    add("sse", exec(
        sse("chat").get("/events").await(10).on(Collections.nCopies(200,
            sse.checkMessage("event").check(jmesPath("data.choices[0].delta.content").saveAs("a")))),
        sse("close").close()));
  }

  /** The loop does not end in the middle of a call, and keeps no result for later turns. */
  private void add(String kind, ChainBuilder call) {
    works.add(onCase(kind).then(during("#{turn}", false).on(call), exec(s -> s.remove("a"))));
  }

  private static String absolute(String file) {
    return Path.of(file).toAbsolutePath().toString();
  }

  private static Map<String, String> fields(String file) throws IOException {
    return Files.readAllLines(Path.of(file)).stream().map(line -> line.split(": ", 2)).collect(toMap(field -> field[0], field -> field[1]));
  }

  static <T> T call(Callable<T> code) {
    try {
      return code.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
