package io.orcastrike.cli.command;

import io.orcastrike.cli.kubernetes.ClusterRun;
import io.orcastrike.cli.kubernetes.Kubectl;
import io.orcastrike.cli.kubernetes.RunObjects;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.LaunchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.ProbeOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.SignalHandler;
import io.orcastrike.cli.source.JavaSource;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Launch;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca kubernetes}: load tests in a cluster. */
@Command(
    name = "kubernetes",
    header = "Runs load tests in a Kubernetes cluster.",
    customSynopsis = {
      "",
      "  orca kubernetes run ShopTest.java --drones 8 --image registry.acme.com/orca:0.1.0",
      "",
      "orca kubernetes COMMAND [OPTIONS]"
    })
public final class KubernetesCommand {

  /** {@code orca kubernetes run}. */
  @Command(
      name = "run",
      header = "Runs a load test in the current kubectl cluster and downloads the results.",
      customSynopsis = {
        "",
        "  orca kubernetes run ShopTest.java --drones 8 --image registry.acme.com/orca:0.1.0",
        "  orca kubernetes run com.acme:shop-test:1.2 --drones 8 --namespace load --param rate=500",
        "",
        "orca kubernetes run [OPTIONS] TEST",
      },
      footer = {
        "",
        "All created objects are deleted at the end, even after Ctrl-C. For more options, use the"
            + " Helm chart; see docs/operating/kubernetes.md.",
        "",
        "Exit codes: as for orca run, and 3 if the cluster rejects the run or the quorum is not"
            + " reached."
      })
  public static final class Run implements Callable<Integer> {
    /** The size limit of a Kubernetes object. */
    private static final long MAX_BYTES = 1_000_000;

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Console console;
    private final Configuration configuration;

    @Parameters(
        paramLabel = "TEST",
        description = "A .java file, group:artifact:version, or the path of a jar in the image.")
    private String test = "";

    @Option(
        names = "--drones",
        paramLabel = "N",
        description = "Divide the load among N drones, which generate it; 1 by default.")
    private int drones = 1;

    @Option(
        names = "--image",
        paramLabel = "IMAGE",
        description = "The image to pull, built by distribution/image/build; orca by default.")
    private String image = "orca";

    @Option(
        names = "--namespace",
        paramLabel = "NAME",
        description = "The Kubernetes namespace; kubectl's by default.")
    private String namespace = "";

    @Option(
        names = "--context",
        paramLabel = "NAME",
        description = "The kubectl context; the current one by default.")
    private String context = "";

    @Option(
        names = "--secret",
        paramLabel = "NAME",
        description =
            "A Secret whose keys become the pods' environment variables, such as"
                + " ORCA_SECRET_PASSWORD.")
    private @Nullable String secret;

    @Option(
        names = "--pod-requests",
        paramLabel = "NAME=AMOUNT",
        split = ",",
        description = "Resources that each pod requests; cpu=250m,memory=512Mi by default.")
    private Map<String, String> requests = new TreeMap<>();

    @Option(
        names = "--pod-limits",
        paramLabel = "NAME=AMOUNT",
        split = ",",
        description = "Resource limits of each pod, such as cpu=2; memory=1Gi by default.")
    private Map<String, String> limits = new TreeMap<>();

    @Option(
        names = "--out",
        paramLabel = "DIR",
        description = "As in orca run: the folder for the run's files.")
    private @Nullable Path out;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private ProbeOptions probes = new ProbeOptions();
    @Mixin private MavenOptions maven = new MavenOptions();
    @Mixin private CommonOptions common = new CommonOptions();

    public Run(Console console, Configuration configuration) {
      this.console = console;
      this.configuration = configuration;
    }

    @Override
    public Integer call() throws CliException, InterruptedException {
      load.addFrom(configuration);
      LoadOptions.checkNames("--param", load.parameters, test);
      if (drones < 1) {
        throw LoadOptions.invalidOption("--drones must be at least 1, was " + drones, "--drones 8");
      }
      maven.loader(console); // rejects invalid repositories
      List<String> probeWords = probes.words();
      String name =
          "orca-%s-%s"
              .formatted(
                  TIME.format(Instant.now()),
                  HexFormat.of().toHexDigits((short) ThreadLocalRandom.current().nextInt()));
      Path folder = Optional.ofNullable(out).orElse(Path.of("orca-out", name));
      boolean terminal = console.screenCapabilities().terminal();
      Kubectl kubectl = new Kubectl(context, namespace);
      Path place = console.directory().resolve(folder);
      try (ResultFolder _ = Runner.claimFolder(console, out);
          ClusterRun run = new ClusterRun(kubectl, console, name)) {
        RunObjects objects = objects(name).drones(drones).both(maven.words()).lead(load.words());
        objects
            .lead(LaunchOptions.words(launch(folder)))
            .lead(probeWords)
            .resources(requests, limits)
            .show(terminal);
        if (secret != null) {
          objects.secret(secret);
        }
        run.create(objects);
        console.screen().line("waiting for the pods of " + name);
        String leader = run.awaitPods(drones);
        try (SignalHandler _ = run.forwardSignals(leader)) {
          int exitCode = run.follow(leader, terminal, place);
          printResult(folder);
          return exitCode;
        }
      } catch (IOException e) {
        throw new CliException(Verdict.NOT_COMPLETED, String.valueOf(e.getMessage()), e);
      }
    }

    private RunObjects objects(String name) throws CliException, IOException {
      RunObjects objects = RunObjects.named(name, image).password(password());
      if (Coordinates.isCoordinates(test)) {
        return objects.test(test, List.of("--allow", test.split(":", 2)[0])).files(Map.of());
      }
      Path file = console.directory().resolve(test);
      if (test.endsWith(".java") && Files.isRegularFile(file)) {
        JavaSource.Compiled source = // here too, to fail early
            new JavaSource(file, maven.loader(console).build()).compile(console);
        return objects
            .test("/test/" + source.pathFromRoot(file), List.of("--accept-inline"))
            .files(files(file, source));
      }
      if (isInImage()) {
        return objects.test(test, List.of("--allow", test.split("#", 2)[0])).files(Map.of());
      }
      throw CliException.of(
          "TEST must be a .java file, coordinates, or a path in the image, was \"%s\""
              .formatted(test),
          file,
          "a wrong path, or a local project that the cluster cannot access",
          "mvn deploy, then orca kubernetes run group:artifact:version");
    }

    /** Generates a random password for the run's Redis. */
    private static String password() {
      byte[] random = new byte[24];
      new SecureRandom().nextBytes(random);
      return HexFormat.of().formatHex(random);
    }

    /** Collects the test's sources and data, by their paths in the leader's pod. */
    private Map<String, byte[]> files(Path file, JavaSource.Compiled source)
        throws CliException, IOException {
      InlineBundle jar = source.pack(Optional.empty());
      Map<String, byte[]> files = new TreeMap<>();
      for (Path each : source.sources()) {
        files.put(source.pathFromRoot(each), Files.readAllBytes(each));
      }
      for (Path data : source.files().values()) { // where the leader will look for them
        if (!data.normalize().startsWith(source.root())) {
          throw CliException.of(
              "a cluster gets only files in or below " + source.root(),
              data,
              "a //FILES line with .. or an absolute path",
              "copy or link the file into that folder, and list it by its new path");
        }
        files.put(source.pathFromRoot(data), Files.readAllBytes(data));
      }
      long bytes = files.values().stream().mapToLong(each -> each.length).sum();
      if (bytes > MAX_BYTES) {
        throw CliException.of(
            "source and data too large: %s bytes (limit 1 MB)".formatted(bytes),
            file,
            "Kubernetes limits the size of objects",
            "create a project (orca new), publish it, and pass its coordinates");
      }
      SwarmTestArgument.listFiles(jar, console);
      return files;
    }

    private boolean isInImage() {
      return test.startsWith("/") && !Files.exists(Path.of(test));
    }

    /** Returns the commands for this machine, which the leader offers in place of its own. */
    private Launch launch(Path folder) {
      String run =
          "orca kubernetes run "
              + Commands.quote(test)
              + option("--drones", Integer.toString(drones))
              + option("--image", image)
              + option("--context", context)
              + option("--namespace", namespace)
              + option("--secret", secret)
              + option("--pod-requests", requests)
              + option("--pod-limits", limits)
              + maven.flags()
              + probes.flags()
              + load.flags();
      String check = isInImage() ? "" : LaunchOptions.check(test, maven, load);
      return new Launch(Launch.Tool.COMMAND_LINE, run, "", check, folder.toString());
    }

    private static String option(String name, @Nullable String value) {
      return value == null || value.isEmpty() ? "" : " " + name + " " + Commands.quote(value);
    }

    private static String option(String name, Map<String, String> values) {
      return option(
          name, values.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")));
    }

    private void printResult(Path folder) throws IOException {
      Path place = console.directory().resolve(folder);
      Path result = place.resolve("result.json");
      if (!Files.exists(result)) {
        console.screen().line("the run produced no result");
        return;
      }
      Conclusion conclusion = ResultJson.readConclusion(result);

      List<Path> files;
      try (Stream<Path> found = Files.list(place)) {
        files =
            found
                .filter(Files::isRegularFile)
                .map(Path::getFileName)
                .filter(file -> !file.toString().startsWith("."))
                .map(folder::resolve)
                .sorted()
                .toList();
      }

      console.printAnswer(TextSummary.of(conclusion).files(files), common.verbose);
    }
  }
}
