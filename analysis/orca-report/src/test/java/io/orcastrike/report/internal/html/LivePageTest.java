package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.FakeRun;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.LivePage;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LivePageTest {
  private static final RunReport REPORT =
      RunReportData.toBuilder(MadeUpRun.of(20)).verdict(Verdict.PASSED).faults(List.of()).build();

  private final FakeRun run = new FakeRun();
  private LivePage page;
  private URI address;

  @BeforeEach
  void open() throws Exception {
    page = LivePage.open(0);
    page.attach(run::stop, run::abort);
    address = URI.create(page.address());
  }

  @AfterEach
  void close() throws Exception {
    page.close();
  }

  @Test
  void bindsToLoopbackOnly() throws Exception {
    assertThat(address.getHost()).isEqualTo("127.0.0.1");
    assertThat(address.getFragment()).hasSizeGreaterThanOrEqualTo(22);
    try (Socket other = new Socket()) {
      assertThatThrownBy(
              () -> other.connect(new InetSocketAddress("127.0.0.2", address.getPort()), 2_000))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void servesPageWithoutRunData() throws Exception {
    page.started(REPORT.info());
    assertThat(ask("GET / HTTP/1.1", ""))
        .startsWith("HTTP/1.1 200")
        .contains("connect-src &#39;self&#39;")
        .doesNotContainPattern("browse(?!r)") // the name of the scenario
        .doesNotContain(address.getFragment());
  }

  @Test
  void streamsProgressWithValidToken() throws Exception {
    try (Listener listener = new Listener(address)) {
      assertThat(listener.next()).contains("\"kind\":\"waiting\"");
      page.started(REPORT.info());
      page.progressed(SampleReports.progress(REPORT, 1));
      assertThat(listener.nextWith("running")).contains("00:01 of 00:20");
      page.progressed(SampleReports.progress(REPORT, 2));
      assertThat(listener.nextWith("00:02 of 00:20")).contains("\"kind\":\"running\"");
      page.concluded(REPORT.outcome(Deliveries.NONE));
      page.close();
      assertThat(listener.nextWith("ended")).contains("PASSED");
      assertThat(listener.next()).as("nothing more comes").isEmpty();
    }
  }

  @Test
  void showsThatABaselineFailedARunWhoseLoadPassed(@TempDir Path kept) throws Exception {
    Conclusion rejected =
        Baseline.in(
                Files.writeString(kept.resolve(REPORT.info().plan() + "--1.json"), "{").getParent())
            .check(REPORT);
    page.ended(REPORT);

    try (Listener listener = new Listener(address)) {
      assertThat(listener.next()).doesNotContain("PASSED");
      page.concluded(new ConclusionAnswer(rejected).outcome());
      assertThat(listener.nextWith("ended")).contains("NOT COMPARABLE").doesNotContain("PASSED");
    }
  }

  @Test
  void rejectsUnauthorizedRequests() throws Exception {
    for (String token : List.of("", "wrong", address.getFragment() + "x")) {
      String header = token.isEmpty() ? "" : "X-Orca-Token: " + token + "\r\n";
      assertThat(ask("GET /events HTTP/1.1", header))
          .startsWith("HTTP/1.1 403")
          .contains("invalid token");
      assertThat(ask("POST /stop HTTP/1.1", header)).startsWith("HTTP/1.1 403");
      assertThat(ask("POST /abort HTTP/1.1", header)).startsWith("HTTP/1.1 403");
    }
    assertThat(run.asked()).isEmpty();
  }

  @Test
  void rejectsForeignHostOrOrigin() throws Exception {
    assertThat(raw("GET / HTTP/1.1\r\nHost: evil.example:" + address.getPort() + "\r\n\r\n"))
        .startsWith("HTTP/1.1 403")
        .contains("unexpected host: evil.example");
    assertThat(ask("POST /abort HTTP/1.1", token() + "Origin: http://evil.example\r\n"))
        .startsWith("HTTP/1.1 403")
        .contains("cross-origin request rejected: http://evil.example");
    assertThat(ask("POST /stop HTTP/1.1", token() + "Origin: null\r\n")).startsWith("HTTP/1.1 403");
    assertThat(run.asked()).isEmpty();
  }

  @Test
  void stopsAndAbortsTheRun() throws Exception {
    String own = token() + "Origin: http://127.0.0.1:%s\r\n".formatted(address.getPort());
    assertThat(ask("POST /stop HTTP/1.1", own))
        .startsWith("HTTP/1.1 202")
        .endsWith("stopping: waiting for running iterations");
    assertThat(ask("POST /abort HTTP/1.1", own))
        .startsWith("HTTP/1.1 202")
        .endsWith("aborting: interrupting running iterations");
    assertThat(ask("GET /stop HTTP/1.1", token())).startsWith("HTTP/1.1 404");
    assertThat(run.asked())
        .containsExactly("stop: stopped from the live page", "abort: aborted from the live page");
  }

  @Test
  void refusesToStopBeforeARunIsAttached() throws Exception {
    page.close();
    page = LivePage.open(0);
    address = URI.create(page.address());
    assertThat(ask("POST /stop HTTP/1.1", token()))
        .startsWith("HTTP/1.1 409")
        .endsWith("the run has not started yet");
  }

  @Test
  void limitsOpenPages() throws Exception {
    List<Listener> listeners = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        listeners.add(new Listener(address));
        assertThat(listeners.get(i).next()).contains("waiting");
      }
      assertThat(ask("GET /events HTTP/1.1", token()))
          .startsWith("HTTP/1.1 503")
          .endsWith("too many open pages (limit 20); close one");
    } finally {
      for (Listener listener : listeners) {
        listener.close();
      }
    }
  }

  @Test
  void doesNotBlockOnStalledClient() throws Exception {
    RunReport large = MadeUpRun.of(60, Hostile.NAMES, 1, 2, 1);
    LiveState state = new LiveState(1);
    try (LiveServer server = new LiveServer(0, state);
        Socket silent = new Socket()) {
      URI its = URI.create(server.address());
      silent.setReceiveBufferSize(1_024);
      silent.connect(new InetSocketAddress("127.0.0.1", its.getPort()));
      silent.getOutputStream().write(listening(its));
      state.started(large.info());
      try (Listener listener = new Listener(its)) {
        for (int second = 1; second < 25; second++) {
          state.progressed(SampleReports.progress(large, second));
          assertThat(listener.nextWith(String.format(Locale.ROOT, "00:%02d of", second)))
              .isNotEmpty();
        }
      }
    }
  }

  @Test
  void shutsDownAfterRun() throws Exception {
    page.concluded(REPORT.outcome(Deliveries.NONE));
    page.close();
    assertThatThrownBy(() -> new Socket("127.0.0.1", address.getPort()).close())
        .isInstanceOf(IOException.class);
  }

  private static byte[] listening(URI address) {
    return "GET /events HTTP/1.1\r\nHost: 127.0.0.1:%s\r\nX-Orca-Token: %s\r\n\r\n"
        .formatted(address.getPort(), address.getFragment())
        .getBytes(StandardCharsets.US_ASCII);
  }

  private String token() {
    return "X-Orca-Token: %s\r\n".formatted(address.getFragment());
  }

  private String ask(String line, String headers) throws IOException {
    return raw(
        "%s\r\nHost: 127.0.0.1:%s\r\nConnection: close\r\n%sContent-Length: 0\r\n\r\n"
            .formatted(line, address.getPort(), headers));
  }

  private String raw(String request) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", address.getPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Reads server-sent events. */
  private static final class Listener implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader lines;

    Listener(URI address) throws IOException {
      socket = new Socket(address.getHost(), address.getPort());
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(listening(address));
      lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    }

    /** Returns the next event; empty when the server has closed. */
    String next() throws IOException {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("data: ")) {
          return line;
        }
      }
      return "";
    }

    String nextWith(String text) throws IOException {
      String event = next();
      while (!event.isEmpty() && !event.contains(text)) {
        event = next();
      }
      return event;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
