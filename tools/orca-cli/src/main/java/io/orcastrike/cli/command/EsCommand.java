package io.orcastrike.cli.command;

import io.orcastrike.cli.option.ElasticsearchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.elasticsearch.ElasticsearchAddress;
import io.orcastrike.elasticsearch.ElasticsearchSetup;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca es}: prepares Elasticsearch to receive results. */
@Command(
    name = "es",
    header = "Prepares Elasticsearch to store results.",
    customSynopsis = {
      "",
      "  orca es setup https://localhost:9200",
      "",
      "orca es COMMAND [OPTIONS]"
    })
public final class EsCommand {

  /** {@code orca es setup}. */
  @Command(
      name = "setup",
      header = "Installs the index templates that define the mappings and retention of results.",
      customSynopsis = {
        "",
        "  ORCA_ES_API_KEY=… orca es setup https://es:9200",
        "  orca es setup https://es:9200 --retention 30d",
        "",
        "orca es setup [OPTIONS] URL",
      },
      footer = {
        "",
        "Requires the cluster privileges manage_index_templates and monitor;",
        "see docs/guides/elasticsearch.md. Safe to run again."
      })
  public static final class Setup implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "URL", description = "Comma-separated node URLs, or cloud:ID.")
    private String url = "";

    @Option(
        names = "--retention",
        paramLabel = "TIME",
        description =
            "How long results are kept; by default as before, or else 90d. Existing data streams"
                + " get only a longer time.")
    private @Nullable String retention;

    @Mixin private ElasticsearchOptions servers = new ElasticsearchOptions();

    public Setup(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws CliException {
      ElasticsearchAddress server = servers.server(url, console);
      try {
        ElasticsearchSetup setup = ElasticsearchSetup.of(server);
        ElasticsearchSetup.Result done =
            (retention == null ? setup : setup.retention(retention)).install();
        console.print(
            "%s is set up: %s %s%n"
                .formatted(
                    server,
                    done.warnings().isEmpty()
                        ? "results are kept"
                        : "new data streams keep results",
                    done.retention().map("for "::concat).orElse("without a time limit")));
        done.warnings().forEach(warning -> console.screen().line("warning: " + warning));
        if (!done.histograms()) {
          console
              .screen()
              .line(
                  "warning: this server does not support the \"histogram\" field type. It stores"
                      + " the same documents, but cannot compute percentiles from their histograms;"
                      + " fields such as orca.time.p95_ms are still available.");
        }
        return 0;
      } catch (IllegalArgumentException e) {
        throw LoadOptions.invalidOption("--retention: " + e.getMessage(), "--retention 30d");
      } catch (IOException e) {
        throw new CliException(Verdict.NO_QUORUM, "setup failed: " + e.getMessage(), e);
      }
    }
  }
}
