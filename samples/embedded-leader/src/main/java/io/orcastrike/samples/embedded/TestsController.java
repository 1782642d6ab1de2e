package io.orcastrike.samples.embedded;

import io.orcastrike.core.TestDescription;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spring.OrcaRuns;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Tells a client which tests it can start, and with which parameters. */
@RestController
@RequestMapping("/tests")
final class TestsController {
  private final OrcaRuns runs;

  TestsController(OrcaRuns runs) {
    this.runs = runs;
  }

  @GetMapping
  List<String> list(@RequestParam String in) throws TestNotFoundException {
    return runs.tests(in);
  }

  /** Takes the same body as a request to start a run. */
  @PostMapping("/describe")
  TestDescription describe(@RequestBody RunRequest asked) throws TestNotFoundException {
    return runs.describe(asked.test(), test -> test.parameters(asked.parametersOrNone()));
  }
}
