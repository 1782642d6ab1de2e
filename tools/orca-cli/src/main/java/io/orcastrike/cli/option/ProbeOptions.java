package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.elasticsearch.internal.TrustedCertificates;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.probes.PrometheusProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that watch the system under test. Credentials come from the environment only. */
public final class ProbeOptions {
  private static final String EXAMPLE = "--metrics http://shop:8080/actuator/prometheus";

  @Option(
      names = "--metrics",
      paramLabel = "URL",
      converter = UrlConverter.class,
      description =
          "Scrape the target's Prometheus page once a second; may be repeated. dns+URL scrapes"
              + " each address of the host; one+URL says that all lead to one instance."
              + " Credentials come"
              + " from ORCA_METRICS_TOKEN, or ORCA_METRICS_USER and ORCA_METRICS_PASSWORD.")
  List<String> metrics = new ArrayList<>();

  @Option(
      names = "--metrics-series",
      paramLabel = "NAME",
      description =
          "Also record this series, such as orders_total or orders_total{status=\"failed\"}; may"
              + " be repeated.")
  List<String> series = new ArrayList<>();

  @Option(
      names = "--metrics-certificates",
      paramLabel = "FILE",
      description = "PEM certificates to trust for --metrics instead of the JVM's.")
  @Nullable Path certificates;

  @Option(
      names = "--jvm",
      paramLabel = "URL|HOST:PORT|PID",
      converter = JvmConverter.class,
      description =
          "Watch the target's JVM with thread dumps and Flight Recorder. Name it by its URL on this"
              + " machine, such as http://localhost:8080, by its JMX port, or by its process id;"
              + " may be repeated. dns+HOST:PORT watches each address of the host;"
              + " one+HOST:PORT says that all lead to one JVM."
              + " JMX credentials come from ORCA_JVM_USER and ORCA_JVM_PASSWORD.")
  List<String> jvms = new ArrayList<>();

  @Option(
      names = "--jvm-require-tls",
      description = "Send no credentials to a JMX port without TLS, and read nothing from it.")
  boolean requireTls;

  @Option(
      names = "--jvm-packages",
      paramLabel = "NAME",
      split = ",",
      description =
          "The packages of the application's own code, such as com.acme,org.acme, to tell it from"
              + " libraries.")
  List<String> packages = new ArrayList<>();

  @Option(
      names = "--jvm-no-sampling",
      description = "Take no thread dumps, each of which pauses the target briefly.")
  boolean noSampling;

  @Option(
      names = "--database",
      paramLabel = "URL",
      converter = DatabaseConverter.class,
      description =
          "Read the statements of the target's PostgreSQL, such as jdbc:postgresql://db/shop; may"
              + " be repeated. Credentials come from ORCA_DATABASE_USER and"
              + " ORCA_DATABASE_PASSWORD.")
  List<String> databases = new ArrayList<>();

  /** Adds the probes to a run. */
  public void applyTo(Orca.Builder builder, Console console) throws CliException {
    if (metrics.isEmpty() && !series.isEmpty()) {
      throw LoadOptions.invalidOption("--metrics-series requires --metrics", EXAMPLE);
    }
    if (jvms.isEmpty() && (noSampling || !packages.isEmpty())) {
      throw LoadOptions.invalidOption(
          "--jvm-packages and --jvm-no-sampling require --jvm", "orca run --help");
    }
    for (int i = 0; i < metrics.size(); i++) {
      builder.probe(prometheus(metrics.get(i), i + 1, console));
    }
    try {
      for (int i = 0; i < jvms.size(); i++) {
        builder.probe(
            configured(JvmProbe.of(jvms.get(i)).credentials(console.environment(), i + 1)));
      }
      for (int i = 0; i < databases.size(); i++) {
        builder.probe(PostgresProbe.of(databases.get(i)).credentials(console.environment(), i + 1));
      }
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(String.valueOf(e.getMessage()), "orca run --help");
    }
  }

  private JvmProbe configured(JvmProbe plain) {
    JvmProbe probe = packages.isEmpty() ? plain : plain.packages(packages.toArray(String[]::new));
    probe = noSampling ? probe.withoutSampling() : probe;
    return requireTls ? probe.requireTls() : probe;
  }

  private PrometheusProbe prometheus(String url, int number, Console console) throws CliException {
    try {
      PrometheusProbe probe =
          PrometheusProbe.of(url)
              .series(series.toArray(String[]::new))
              .credentials(console.environment(), number);
      return certificates == null
          ? probe
          : probe.trusting(TrustedCertificates.only(console.directory().resolve(certificates)));
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(String.valueOf(e.getMessage()), "orca run --help");
    } catch (IOException e) {
      throw LoadOptions.invalidOption(
          "cannot read --metrics-certificates: " + e.getMessage(), "ls -l " + certificates);
    }
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new ProbeOptions());
  }

  /**
   * Returns all of them, as the leader in a cluster takes them.
   *
   * @throws CliException if a URL has a query, which the cluster would show to all its users
   */
  public List<String> words() throws CliException {
    rejectQueries(metrics, "--metrics", "ORCA_METRICS");
    rejectQueries(databases, "--database", "ORCA_DATABASE");
    return Flags.words(this, new ProbeOptions());
  }

  private static void rejectQueries(List<String> urls, String option, String variable)
      throws CliException {
    for (String url : urls) {
      if (!Addresses.shown(url).equals(url)) {
        throw LoadOptions.invalidOption(
            "%s %s may hold a token, which would be visible in the cluster"
                .formatted(option, Addresses.rejected(url)),
            "--secret NAME, with the URL under the key " + variable);
      }
    }
  }

  static final class DatabaseConverter extends CheckedText {
    DatabaseConverter() {
      super(PostgresProbe::of);
    }
  }

  static final class JvmConverter extends CheckedText {
    JvmConverter() {
      super(JvmProbe::of);
    }
  }

  static final class UrlConverter extends CheckedText {
    UrlConverter() {
      super(PrometheusProbe::of);
    }
  }
}
