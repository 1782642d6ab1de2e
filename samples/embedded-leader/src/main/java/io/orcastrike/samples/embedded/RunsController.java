package io.orcastrike.samples.embedded;

import io.orcastrike.core.Run;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Progress;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spring.OrcaRuns;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Starts runs, shows their status, and stops them, over HTTP. */
@RestController
@RequestMapping("/runs")
final class RunsController {
  private static final String BY = "http";

  /** Matches only a run's id, which becomes part of a file's path. */
  private static final String STORED_RUN = "/{id:\\d{8}-\\d{6}-[0-9a-f]{4}}";

  private final OrcaRuns runs;
  private final Path folder;

  RunsController(OrcaRuns runs, @Value("${orca.folder}") String folder) {
    this.runs = runs;
    this.folder = Path.of(folder);
  }

  @PostMapping
  ResponseEntity<RunView> start(@RequestBody RunRequest asked)
      throws TestNotFoundException, InterruptedException {
    Run run =
        runs.start(
            asked.test(),
            test -> test.parameters(asked.parametersOrNone()).drones(asked.dronesOrOne()));
    return ResponseEntity.created(URI.create("/runs/" + run.id())).body(RunView.of(run));
  }

  @GetMapping
  List<String> all() {
    return runs.all().stream().map(Run::id).toList();
  }

  @GetMapping("/{id}")
  RunView show(@PathVariable String id) throws InterruptedException {
    return RunView.of(run(id));
  }

  /** Sends the totals once a second, and then the outcome. */
  @GetMapping("/{id}/events")
  SseEmitter events(@PathVariable String id) {
    Run run = run(id);
    SseEmitter events = new SseEmitter();
    Thread.startVirtualThread(
        () -> {
          try {
            do {
              events.send(
                  run.progress().map(Progress::iterationTotals).orElse(IterationTotals.ZERO));
            } while (run.await(Duration.ofSeconds(1)).isEmpty());
            events.send(RunView.Outcome.of(run.outcome()));
            events.complete();
          } catch (IOException | InterruptedException | IllegalStateException e) {
            events.completeWithError(e);
          }
        });
    return events;
  }

  @PostMapping("/{id}/stop")
  ResponseEntity<RunView> stop(@PathVariable String id) throws InterruptedException {
    Run run = run(id);
    run.stop("stopped by " + BY);
    return ResponseEntity.accepted().body(RunView.of(run));
  }

  @PostMapping("/{id}/abort")
  ResponseEntity<RunView> abort(@PathVariable String id) throws InterruptedException {
    Run run = run(id);
    run.abort("aborted by " + BY);
    return ResponseEntity.accepted().body(RunView.of(run));
  }

  @GetMapping(STORED_RUN + "/report")
  ResponseEntity<Resource> report(@PathVariable String id) {
    return stored(id, "report.html", MediaType.TEXT_HTML);
  }

  @GetMapping(STORED_RUN + "/result.json")
  ResponseEntity<Resource> result(@PathVariable String id) {
    return stored(id, ResultJson.NAME, MediaType.APPLICATION_JSON);
  }

  /** Returns a result file, even of a run from before the application was restarted. */
  private ResponseEntity<Resource> stored(String id, String name, MediaType type) {
    FileSystemResource file = new FileSystemResource(folder.resolve(id).resolve(name));
    boolean isProvisional = runs.find(id).filter(run -> run.report().isEmpty()).isPresent();
    if (isProvisional || !file.exists()) {
      throw new ResponseStatusException(
          HttpStatus.NOT_FOUND, "run %s has no report yet".formatted(id));
    }
    return ResponseEntity.ok().contentType(type).body(file);
  }

  private Run run(String id) {
    return runs.find(id)
        .orElseThrow(
            () ->
                new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "run %s not found; GET /runs lists recent runs".formatted(id)));
  }
}
