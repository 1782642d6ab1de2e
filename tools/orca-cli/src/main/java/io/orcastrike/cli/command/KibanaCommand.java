package io.orcastrike.cli.command;

import io.orcastrike.cli.option.ElasticsearchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.elasticsearch.internal.kibana.DashboardFiles;
import io.orcastrike.elasticsearch.internal.kibana.KibanaInstaller;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code orca kibana}: dashboards for the results in Elasticsearch. */
@Command(
    name = "kibana",
    header = "Installs or exports the result dashboards.",
    customSynopsis = {
      "",
      "  orca kibana install http://localhost:5601",
      "  orca kibana export > orca.ndjson",
      "",
      "orca kibana COMMAND [OPTIONS]"
    })
public final class KibanaCommand {

  /** {@code orca kibana install}. */
  @Command(
      name = "install",
      header = "Imports the dashboards, replacing older versions.",
      customSynopsis = {
        "",
        "  ORCA_ES_API_KEY=… orca kibana install https://kibana:5601",
        "  orca kibana install http://localhost:5601/s/my-space",
        "",
        "orca kibana install [OPTIONS] URL",
      },
      footer = {"", "Exit codes: 0 imported, 3 Kibana is unreachable or rejected the request."})
  public static final class Install implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "URL", description = "Kibana's browser URL, with /s/ID for a space.")
    private String url = "";

    @Mixin private ElasticsearchOptions servers = new ElasticsearchOptions();

    public Install(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws CliException, InterruptedException {
      try {
        KibanaInstaller.Installed done = servers.kibana(url, console).install();
        console.print("%s objects imported%nopen: %s%n".formatted(done.objects(), done.overview()));
        return 0;
      } catch (IllegalArgumentException e) {
        throw LoadOptions.invalidOption(
            String.valueOf(e.getMessage()), "orca kibana install --help");
      } catch (IOException e) {
        throw new CliException(Verdict.NO_QUORUM, "import failed: " + e.getMessage(), e);
      }
    }
  }

  /** {@code orca kibana export}. */
  @Command(
      name = "export",
      header = "Prints the dashboards as the file that Kibana imports under Saved Objects.",
      customSynopsis = {"", "  orca kibana export > orca.ndjson", "", "orca kibana export"})
  public static final class Export implements Callable<Integer> {
    private final Console console;

    public Export(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() {
      console.print(DashboardFiles.kibana());
      return 0;
    }
  }
}
