package io.orcastrike.connections;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The contract of docs/guides/connections.md. Each row is a real run of one user for each protocol.
 * Its columns are:
 *
 * <ol>
 *   <li>The {@link Script}. The user acts in lower case; the server, the network and the run in
 *       upper case. In {@code wait+CUT}, the cut happens during the wait. A semicolon starts the
 *       next iteration. {@code pause} and {@code send} go on until the connection has ended, and
 *       {@code glance} is a short wait. {@code STOP_NOW} is a stop with hardly any grace.
 *   <li>The protocols.
 *   <li>The outcome of the only iteration that does not succeed, if there is one. With {@code end
 *       fails}, no action throws, and the iteration fails when it ends.
 *   <li>The connections that the report counts as opened, ended and lost.
 *   <li>The server's {@link Peer#record} of each. A stream has no close message, so the client just
 *       disconnects.
 * </ol>
 */
@Timeout(120)
@Tag("slow")
class EndingsTest {
  private static final String ENDINGS =
      """
      # The test ends it.
      open close                       | all       | succeeds    | 1 0 0 | goodbye
      open; open                       | all       | succeeds    | 2 0 0 | goodbye goodbye
      open close wait                  | all       | wait fails  | 1 0 0 | goodbye
      open glance                      | all       | times out   | 1 0 0 | goodbye
      # The test has begun to close.
      open MUTE close+NORMAL           | sockets   | succeeds    | 1 0 0 | finished
      open MUTE close+ERROR            | sockets   | succeeds    | 1 0 0 | failed
      open MUTE close+RESET            | sockets   | succeeds    | 1 0 0 | gone
      open MUTE close+ERROR_FRAME      | stomp     | close fails | 1 0 1 | failed
      # The server ends it cleanly.
      open hold+NORMAL                 | not stomp | succeeds    | 1 1 0 | finished
      open hold+NORMAL                 | stomp     | hold fails  | 1 0 1 | finished
      open wait+NORMAL                 | not stomp | wait fails  | 1 1 0 | finished
      open send+ACCEPTED               | not sse   | send fails  | 1 1 0 | finished
      open MESSAGE pause+ACCEPTED wait | all       | succeeds    | 1 1 0 | finished
      open TOO_MANY pause+ACCEPTED     | sockets   | succeeds    | 1 1 0 | finished
      keep; pause+ACCEPTED keep        | all       | succeeds    | 2 1 0 | finished goodbye
      # The server ends it with an error, or exceeds a limit.
      open wait+ERROR                  | all       | wait fails  | 1 0 1 | failed
      open hold+ERROR                  | all       | hold fails  | 1 0 1 | failed
      open MESSAGE pause+ERROR wait    | all       | end fails   | 1 0 1 | failed
      keep pause+ERROR; keep           | all       | end fails   | 2 0 1 | failed goodbye
      keep; pause+ERROR                | all       | succeeds    | 1 0 1 | failed
      open pause+NO_CODE close         | sockets   | close fails | 1 0 1 | failed
      open hold+ERROR_FRAME            | stomp     | hold fails  | 1 0 1 | failed
      open wait+TOO_LARGE              | all       | wait fails  | 1 0 1 | gone
      # The network ends it.
      open wait+CUT                    | all       | wait fails  | 1 0 1 | gone
      open send+RESET                  | not sse   | send fails  | 1 0 1 | gone
      keep hold+RESET; keep            | all       | hold fails  | 2 0 1 | gone goodbye
      keep; pause+CUT keep; keep       | all       | keep fails  | 2 0 1 | gone goodbye
      # The run ends it.
      keep; keep wait+MESSAGE          | all       | succeeds    | 1 0 0 | goodbye
      open hold+STOP                   | all       | succeeds    | 1 0 0 | goodbye
      open wait+STOP_NOW               | all       | stuck       | 1 0 0 | goodbye
      open pause+STOP_NOW              | all       | interrupted | 1 0 0 | goodbye
      """;

  /** The network falls silent. The client's short limit for that also applies while it opens. */
  private static final String SILENCES =
      """
      open FREEZE close                | sockets   | close fails | 1 0 1 | gone
      open hold+FREEZE                 | all       | hold fails  | 1 0 1 | gone
      """;

  @ParameterizedTest(name = "{0} ({1})")
  @CsvSource(delimiter = '|', textBlock = SILENCES)
  @Tag("machine")
  void noticesSilence(
      String script, String protocols, String outcome, String counts, String records) {
    endsAsTheRulesSay(script, protocols, outcome, counts, records);
  }

  @ParameterizedTest(name = "{0} ({1})")
  @CsvSource(delimiter = '|', textBlock = ENDINGS)
  void endsAsTheRulesSay(
      String script, String protocols, String outcome, String counts, String records) {
    List<Executable> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Protocol each : select(protocols)) {
        String seen = each.isSocket() ? records : records.replace("goodbye", "gone");
        Future<?> result = threads.submit(() -> check(script, each, outcome, counts, seen));
        results.add(result::get);
      }
      Assertions.assertAll(results);
    }
  }

  private static List<Protocol> select(String protocols) {
    return Stream.of(Protocol.values())
        .filter(
            each ->
                switch (protocols) {
                  case "all" -> true;
                  case "sockets" -> each.isSocket();
                  case "stomp" -> each == Protocol.STOMP;
                  case "not stomp" -> each != Protocol.STOMP;
                  case "not sse" -> each.isSocket() || each == Protocol.GRPC;
                  default -> throw new IllegalArgumentException(protocols);
                })
        .toList();
  }

  private static RunReport check(String text, Protocol protocol, String... expected)
      throws Exception {
    Servers servers = new Servers();
    try {
      Script script = new Script(text, protocol, servers);
      FutureTask<RunReport> running = new FutureTask<>(script::run);
      Thread.ofPlatform().daemon().name("script-" + protocol).start(running);
      try {
        RunReport report = running.get(90, TimeUnit.SECONDS); // leaves time to describe a hang
        assertThat(report.connections()).hasSize(1);
        ConnectionResult counted = report.connections().getFirst();
        String counts = counted.opened() + " " + counted.ended() + " " + counted.lost();
        assertThat(List.of(outcome(script, report), counts, String.join(" ", servers.records())))
            .isEqualTo(List.of(expected));
        assertThat(counted.protocol()).isEqualTo(protocol.reported);
        assertThat(report.counters().getOrDefault(protocol.reported + " reconnects", 0L))
            .as("reconnects")
            .isEqualTo(text.startsWith("keep") ? servers.peers.size() - 1 : 0);
        return report;
      } catch (ExecutionException | TimeoutException | RuntimeException | AssertionError e) {
        String story = "%s, %s: %s%n%s%n".formatted(text, protocol, e, script.describe());
        AssertionError failure = new AssertionError(story + threadDump(), e);
        script.failures.forEach(failure::addSuppressed);
        throw failure;
      } finally {
        running.cancel(true);
      }
    } finally {
      servers.stop();
    }
  }

  /** Returns the stacks of all threads, virtual ones included. */
  private static String threadDump() throws IOException {
    Path folder = Files.createTempDirectory("threads").toAbsolutePath();
    Path file = folder.resolve("threads.txt");
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
      return Files.readString(file);
    } finally {
      Files.deleteIfExists(file);
      Files.delete(folder);
    }
  }

  private static String outcome(Script script, RunReport report) {
    IterationTotals totals = report.iterationTotals();
    List<String> all = new ArrayList<>(script.thrown);
    report.errors().stream()
        .filter(group -> group.key().type().endsWith("StuckException"))
        .forEach(_ -> all.add("stuck"));
    all.addAll(Collections.nCopies((int) totals.failed() - all.size(), "end fails"));
    all.addAll(Collections.nCopies((int) totals.interrupted(), "interrupted"));
    return all.isEmpty() ? "succeeds" : String.join(", ", all);
  }
}
