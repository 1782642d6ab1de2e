package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
class RequestLogTest {
  @TempDir Path folder;

  private static Orca.Builder run(int iterations, Scenario body) {
    LoadTest test =
        parameters -> {
          parameters.secret("key");
          return Plan.named("log")
              .load("buyers", iterations(iterations).users(2))
              .scenario("buy", body)
              .build();
        };
    return Orca.test(() -> test)
        .secrets(_ -> Optional.of("open-sesame"))
        .maxLag(Duration.ofHours(1));
  }

  private List<String> rows(RunReport report, int drone) throws IOException {
    List<String> lines =
        Files.readAllLines(
            folder.resolve("requests-" + report.info().runId() + "-" + drone + ".csv"));
    assertThat(lines.getFirst())
        .startsWith("timeStamp,elapsed,label,responseCode,")
        .as("JMeter accepts other columns only in quotes")
        .endsWith(",Connect,\"scenario\",\"iteration\",\"group\",\"warmUp\"");
    return lines.subList(1, lines.size());
  }

  @Test
  void eachDroneWritesItsRequestsButNoGroupsOrPhases() throws Exception {
    Scenario body =
        it ->
            it.step(
                "group",
                () -> {
                  it.recordRequest("item " + it.number(), Duration.ofMillis(12));
                  it.recordPhase("item", "database", Duration.ofMillis(1));
                });

    RunReport report = run(4, body).drones(2).requestLog(folder).start().await();

    assertThat(List.of(rows(report, 1), rows(report, 2)))
        .allMatch(rows -> rows.size() == 2)
        .flatMap(rows -> rows)
        .map(
            row ->
                row.toString()
                    .replaceFirst("^\\d{13},(.*),,,drone-.-buyers 1-.,,true,.*,buy,", "$1,"))
        .containsExactlyInAnyOrder(
            "12,item 0,buyers:0,group,false",
            "12,item 1,buyers:1,group,false",
            "12,item 2,buyers:2,group,false",
            "12,item 3,buyers:3,group,false");
  }

  @Test
  void logsRequestsWithoutNamesAndKindsOfFailure() throws Exception {
    List<Scenario> bodies =
        List.of(
            _ -> {},
            it -> {
              it.step("look", () -> {});
              it.require("found", false);
            },
            it ->
                it.step(
                    "wait",
                    () -> {
                      throw new SocketTimeoutException();
                    }),
            it ->
                it.step(
                    "open",
                    () -> {
                      throw new SocketException("Too many open files");
                    }),
            it -> {
              it.step("ask", () -> {});
              throw new SocketTimeoutException();
            });

    RunReport report =
        run(5, it -> bodies.get((int) it.number()).run(it)).requestLog(folder).start().await();

    assertThat(rows(report, 1))
        .map(row -> row.split(",", -1))
        .map(row -> String.join(",", row[2], row[4], row[7]))
        .containsExactlyInAnyOrder(
            "(iteration),,true",
            "look,,true",
            "(not timed),,false",
            "wait,timeout,false",
            "open,interrupted,false",
            "ask,,true",
            "(not timed),timeout,false");
  }

  @Test
  void rowEndsWithItsRequestEvenIfThatIsOlderThanItsIteration() throws Exception {
    RunReport report =
        run(1, it -> it.recordRequest("job", Duration.ofHours(1)))
            .requestLog(folder)
            .start()
            .await();

    String[] row = rows(report, 1).getFirst().split(",", -1);
    assertThat(Instant.ofEpochMilli(Long.parseLong(row[0]) + Long.parseLong(row[1])))
        .isCloseTo(report.info().startedAt(), within(1, ChronoUnit.MINUTES));
  }

  @Test
  void logsAWorkloadThatFollowsAnother() throws Exception {
    Plan plan =
        Plan.named("log")
            .load("first", iterations(1))
            .scenario("stock", it -> it.step("stock", () -> {}))
            .load("second", iterations(2))
            .startAfter("first")
            .scenario("buy", it -> it.step("buy", () -> {}))
            .build();

    RunReport report = Orca.test(() -> _ -> plan).requestLog(folder).start().await();

    assertThat(rows(report, 1))
        .map(row -> row.split(",", -1)[2])
        .containsExactly("stock", "buy", "buy");
  }

  @Test
  void masksAndQuotesFields() throws Exception {
    RequestDetails details =
        new RequestDetails(
            "http://shop/?key=open-sesame", Duration.ofMillis(2), Duration.ofMillis(5));
    Scenario body =
        it -> {
          ClientRequest request = ClientIteration.of(it).request("say \"open-sesame\"");
          request.run(
              () -> {
                request.describe(() -> details);
                request.responded("503", 3, 7);
                throw new IOException("no,\nopen-sesame");
              });
        };

    RunReport report = run(1, body).requestLog(folder).start().await();

    assertThat(rows(report, 1))
        .singleElement()
        .asString()
        .contains(",\"say \"\"***\"\"\",503,,", ",false,\"IOException: no, ***\",7,3,")
        .endsWith(",http://shop/?key=***,5,0,2,buy,buyers:0,,false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          =3+3        | '=3+3
          +3+3        | '+3+3
          -3+3        | '-3+3
          @SUM(A1)    | '@SUM(A1)
          \uff1d3+3   | '\uff1d3+3
          `\t=3+3`    | ' =3+3
          `\r=3+3`    | ' =3+3
          a;=3+3      | a;'=3+3
          `a\t=3+3`   | a =3+3
          =SUM(1,2)   | "'=SUM(1,2)"
          -1          | -1
          a-b=c       | a-b=c
          """)
  void escapesFormulasInWhatAClientReports(String text, String written) throws Exception {
    Scenario body =
        it -> {
          ClientRequest request = ClientIteration.of(it).request("look");
          request.run(
              () -> {
                request.describe(() -> new RequestDetails(text));
                request.responded(text, 0, 0);
                return true;
              });
        };

    RunReport report = run(1, body).requestLog(folder).start().await();

    assertThat(rows(report, 1))
        .singleElement()
        .asString()
        .contains(",look," + written + ",,")
        .endsWith("," + written + ",0,0,0,buy,buyers:0,,false");
  }

  @Test
  void escapesFormulasInNamesAndFailures() throws Exception {
    Scenario body =
        it ->
            it.step(
                "=3+3",
                () -> {
                  throw new IOException("no;=4+4");
                });

    RunReport report = run(1, body).requestLog(folder).start().await();

    assertThat(rows(report, 1)).singleElement().asString().contains(",'=3+3,", "no;'=4+4,");
  }

  @Test
  void warnsOfMissingRows() throws Exception {
    RunReport report =
        Orca.test(() -> new RemovesFolder(folder)).requestLog(folder).start().await();

    assertThat(report.warnings())
        .anyMatch(warning -> warning.matches("drone-1: request log .* 3 of 3 rows missing: .*"));
  }

  private record RemovesFolder(Path folder) implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("log")
          .load("buyers", iterations(3))
          .scenario("buy", it -> it.recordRequest("item", Duration.ZERO))
          .build();
    }

    @Override
    public void prepare(DroneContext context) throws IOException {
      Files.delete(folder);
    }
  }

  @Test
  void doesNotStartWithoutWritableFolder() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));

    RunReport report = run(1, _ -> {}).requestLog(file).start().await();

    assertThat(report.verdict()).isNotEqualTo(Verdict.PASSED);
    assertThat(report.reasons().toString()).contains("cannot write the request log");
  }

  @Test
  void leaderCannotNameFolderForSwarm() {
    try (InProcessTransport transport = new InProcessTransport()) {
      assertThatIllegalArgumentException()
          .isThrownBy(run(1, _ -> {}).on(Swarm.on(transport)).requestLog(folder)::start)
          .withMessageContaining("set it on each drone");
    }
  }
}
