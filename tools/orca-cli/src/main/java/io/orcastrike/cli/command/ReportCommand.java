package io.orcastrike.cli.command;

import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Recovery;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca report}. */
@Command(
    name = "report",
    header = "Shows the answer of a stored run, and writes its report again.",
    customSynopsis = {
      "",
      "  orca report orca-out/20261122-180000-7f3a     writes report.html into the run's folder",
      "  orca report result.json --out shop.html",
      "",
      "orca report [OPTIONS] FILE|DIR",
    })
public final class ReportCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      paramLabel = "FILE|DIR",
      description =
          "A result.json or a run's folder, even if the leader exited before the run" + " ended.")
  private Path given = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Output file; by default report.html next to the result.")
  private @Nullable Path out;

  @Option(
      names = "--run-test",
      description =
          "Allow an unfinished run of an earlier Orca version to run code from its folder, from a"
              + " folder around it, or from Maven. Use it only if you trust the run's folder.")
  private boolean runTest;

  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public ReportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    Path folder = console.directory().resolve(given);
    if (StoredResult.isPending(folder)) {
      finish(folder);
    }
    StoredResult result = StoredResult.read(console, given);
    Path page = out == null ? result.file().resolveSibling(ReportPage.NAME) : out;
    Conclusion stored = result.conclusion();
    Conclusion run =
        new Conclusion(foundAt(given, stored.report()), stored.deliveries(), stored.baseline());
    StoredResult.write(console, ReportPage.of(run), page);
    console.printAnswer(TextSummary.of(run).files(List.of(page)), common.verbose);
    return 0;
  }

  /** Makes the commands of a result refer to where it is now, since it may have been moved. */
  private static RunReport foundAt(Path place, RunReport report) {
    Launch launch = report.info().launch().withFolder(place.toString());
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).launch(launch).build())
        .build();
  }

  /** Builds the result from the leader's journal. */
  private void finish(Path folder) throws CliException, InterruptedException {
    RunFiles files = new RunFiles(console, Optional.of(folder));
    try {
      Recovery recovery =
          Orca.recover(test -> find(test, folder), folder)
              .secrets(new TestEnvironment(console.environment()))
              .results(files.store());
      files.appendToJob(files.store().conclusion(recovery.report(), recovery.deliveries()));
      if (StoredResult.isPending(folder)) {
        throw unwritable(folder, "the result could not be saved");
      }
    } catch (IOException e) {
      throw explain(folder, e);
    } catch (TestNotFoundException | RuntimeException e) {
      throw TestErrorExplainer.of(folder.toString(), e);
    }
  }

  /** Finds the test of a journal that lacks the plan. */
  private TestBundle find(String test, Path folder) throws TestNotFoundException {
    if (!runTest && !isUsersOwn(test, folder)) {
      throw TestNotFoundException.of(
          "recovering this run would execute code that its folder supplies or chooses",
          TerminalText.harmless(test),
          "the run is from an earlier Orca version, whose journal lacks the plan",
          "if you trust the folder: orca report --run-test " + Commands.quote(given.toString()));
    }
    return SwarmTestArgument.ofRun(folder, console, maven).find(test);
  }

  /** Tells whether a test is a file or folder that has nothing in common with a run's folder. */
  private boolean isUsersOwn(String test, Path folder) {
    try {
      Path run = folder.toRealPath();
      run = run.endsWith(ResultFolder.PREVIOUS) ? run.resolveSibling("") : run;
      Path file = console.directory().resolve(TestAddress.parse(test).file()).toRealPath();
      return !file.startsWith(run) && !run.startsWith(file) && InlineAddress.parse(test).isEmpty();
    } catch (IOException | InvalidPathException _) {
      // A path that leads nowhere is for the loader to report.
      return InlineAddress.parse(test).isEmpty() && !Coordinates.isCoordinates(test);
    }
  }

  private static CliException explain(Path folder, IOException thrown) {
    if (thrown instanceof FileSystemException && !(thrown instanceof NoSuchFileException)) {
      return unwritable(folder, String.valueOf(thrown.getMessage()));
    }
    Path page = folder.resolve(ReportPage.NAME);
    String withoutJournal =
        Files.isRegularFile(page) ? "open the existing report, " + page : "run the test again";
    return CliException.of(
        "cannot create the report: " + thrown.getMessage(),
        folder,
        thrown instanceof EOFException
            ? "the leader deleted its journal because the disk was full, or died before the load"
            : "the leader is still running, or the files are from another Orca version",
        thrown instanceof EOFException ? withoutJournal : "ls " + folder);
  }

  private static CliException unwritable(Path folder, String problem) {
    return CliException.of(
        "cannot create the report: " + problem,
        folder,
        "a full disk, or no write permission",
        "free some space, or copy the folder to another disk");
  }
}
