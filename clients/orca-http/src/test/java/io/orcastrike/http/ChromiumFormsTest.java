package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Chromium and Orca submit the same generated forms, and one server compares what arrives. */
@Tag("machine")
@Timeout(400)
class ChromiumFormsTest {
  private static final int CASES = Integer.getInteger("forms", 240);
  private static final String SUBMIT_ALL =
      """
      <!doctype html><meta charset=utf-8><body><script>
      let next = 0;
      async function work() {
        const frame = document.body.appendChild(document.createElement('iframe'));
        frame.hidden = true;
        const loaded = () => new Promise(done => frame.onload = () => setTimeout(done));
        while (next < CASES) {
          frame.src = `/case/${next++}/page?p=1`;
          await loaded();
          const page = frame.contentDocument, form = page.getElementById('f');
          const typed = page.getElementById('typed'), chosen = page.getElementById('chosen');
          if (typed) typed.value = 'né ☃';
          if (chosen) {
            const files = new DataTransfer();
            files.items.add(new File(['a\\nb'], 'ö"☃.txt', {type: 'text/plain'}));
            chosen.files = files.files;
          }
          form.noValidate = true;
          form.requestSubmit(page.getElementById('pressed') ?? [...page.querySelectorAll('input, button')]
              .find(each => each.form === form && ['submit', 'image'].includes(each.type)));
          await loaded();
        }
      }
      Promise.all([work(), work(), work(), work()])
          .then(() => fetch('/end?done'), error => fetch('/end?' + encodeURIComponent(error)));
      </script>
      """;

  private final Set<Integer> served = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<String> end = new CompletableFuture<>();

  @Test
  void sendsWhatChromiumSends(@TempDir Path profile) throws Exception {
    try (Target target = new Target();
        Http http = Http.to(target.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      String other = target.url().replace("127.0.0.1", "localhost");
      List<GeneratedForm> forms =
          IntStream.range(0, CASES).mapToObj(i -> new GeneratedForm(i, other)).toList();
      String script = SUBMIT_ALL.replace("CASES", String.valueOf(CASES));
      target.on("/case/", exchange -> serve(exchange, forms));
      target.on(
          "/all", exchange -> Target.answer(exchange, 200, script, "Content-Type", "text/html"));
      target.on("/end", exchange -> end.complete(exchange.getRequestURI().getQuery()));
      runChromium(target.url() + "/all", profile);
      Map<Integer, String> expected = new ConcurrentHashMap<>();
      target.asked().stream()
          .filter(asked -> asked.path().startsWith("/case/"))
          .forEach(asked -> expected.put(number(asked.path()), describe(asked)));

      served.clear();
      SoftAssertions softly = new SoftAssertions();
      for (int i = 0; i < CASES; i++) {
        submit(http.user(it), i, forms.get(i).html);
        softly
            .assertThat(describe(target.last()))
            .as("case %s: %s", i, forms.get(i).html)
            .isEqualTo(expected.get(i));
      }
      softly.assertAll();
    }
  }

  /** The first request of a case gets its page; the second is the submission. */
  private void serve(HttpExchange exchange, List<GeneratedForm> forms) throws IOException {
    int number = number(exchange.getRequestURI().getPath());
    GeneratedForm form = forms.get(number);
    if (served.add(number)) {
      Target.answer(
          exchange, 200, form.bytes, "Content-Type", form.type, "Referrer-Policy", form.policy);
    } else {
      Target.answer(exchange, 200, "sent", "Content-Type", "text/html");
    }
  }

  private static int number(String path) {
    return Integer.parseInt(path.split("/", -1)[2]);
  }

  private static void submit(HttpUser user, int number, String html) throws Exception {
    Form form = user.get("/case/{number}/page?p=1", number).page().form("#f");
    if (html.contains("id=typed")) {
      form = form.with("typed", "né ☃");
    }
    if (html.contains("id=chosen")) {
      form = form.attach(Part.file("chosen", "ö\"☃.txt", "a\nb".getBytes(UTF_8), "text/plain"));
    }
    user.step("submit").submit(html.contains("id=pressed") ? form.press("pressed") : form);
  }

  private static String describe(Target.Asked asked) {
    String type = String.valueOf(asked.header("Content-Type"));
    String text =
        String.join(
            "\n",
            asked.method() + " " + asked.header("Host") + asked.path(),
            "Referer: " + asked.header("Referer"),
            "Origin: " + asked.header("Origin"),
            "Content-Type: " + type,
            new String(asked.content(), ISO_8859_1).replace("\r", "\\r"));
    return type.contains("boundary=") ? text.replace(type.split("boundary=", 2)[1], "B") : text;
  }

  private void runChromium(String url, Path profile) throws Exception {
    ProcessBuilder chromium =
        new ProcessBuilder(
                "chromium",
                "--headless=new",
                "--no-sandbox", // without it Chromium refuses to start as root
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-site-isolation-trials",
                "--disable-ipc-flooding-protection",
                "--disable-features=RenderDocument",
                "--host-resolver-rules=MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--lang=en-US",
                "--user-data-dir=" + profile,
                url)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    chromium.environment().put("TMPDIR", profile.toString()); // it leaves a folder there
    Process browser = chromium.start();
    try {
      Object result = CompletableFuture.anyOf(end, browser.onExit()).get(300, TimeUnit.SECONDS);
      assertThat(result).as("the end of the browser's script").isEqualTo("done");
    } finally {
      List<ProcessHandle> children = browser.descendants().toList();
      browser.destroy(); // lets it delete its temporary files
      browser.waitFor(20, TimeUnit.SECONDS);
      children.forEach(ProcessHandle::destroyForcibly);
      browser.destroyForcibly().waitFor();
    }
  }
}
