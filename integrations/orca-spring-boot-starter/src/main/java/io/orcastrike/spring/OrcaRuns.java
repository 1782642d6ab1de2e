package io.orcastrike.spring;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.TestDescription;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an application's runs, and stops them when it shuts down.
 *
 * <pre>{@code
 * Run run = runs.start("com.acme:shop-load:1.2", test -> test.drones(3));
 * }</pre>
 *
 * <p>Every {@link ResultSink} bean receives every run. A prototype bean is created for each run,
 * which closes it. A singleton is shared, so it must be thread-safe, and no run closes it. The
 * application does not start if a singleton {@link ResultSink#keepsRunState}.
 *
 * <p>If {@code orca.folder} is set, each run writes its journal and its result files to a subfolder
 * of it. A builder's own {@linkplain Orca.Builder#results(io.orcastrike.spi.ResultStore) store}
 * takes its place.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class OrcaRuns implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OrcaRuns.class);
  private static final String SHUTTING_DOWN = "the application is shutting down";
  private static final Duration AFTER_ABORT = Duration.ofSeconds(5);

  private final TestLoader loader;
  private final Optional<Swarm> swarm;
  private final SinkBeans sinks;
  private final OrcaProperties properties;
  private final RecentRuns runs;

  // Guarded by this, which is never held while waiting.
  private int starting;
  private boolean closed;

  OrcaRuns(TestLoader loader, Optional<Swarm> swarm, SinkBeans sinks, OrcaProperties properties) {
    this.loader = loader;
    this.swarm = swarm;
    this.sinks = sinks;
    this.properties = properties;
    this.runs = new RecentRuns(properties.keptRuns());
    if (swarm.isEmpty()) {
      LOG.info("orca.redis is not set, so this application generates the load of its runs itself");
    }
  }

  /**
   * Starts a test with one drone and its default parameters; see {@link #start(String, Consumer)}.
   */
  public Run start(String test) throws TestNotFoundException {
    return start(test, _ -> {});
  }

  /**
   * Starts a test on the application's swarm, or in this process if it has none. Returns once the
   * test is loaded, which may include downloading it. Later problems, such as missing drones or an
   * outage of Redis, are in the run's report.
   *
   * @param test Maven coordinates, or whatever the application's own {@link TestLoader} understands
   * @param options sets drones, parameters and the like; it must not start the run
   * @throws TestNotFoundException if there is no such test, or it is not allowed
   * @throws RejectedExecutionException if {@code orca.max-runs} are active, or the application is
   *     shutting down
   * @see Orca.Builder#start()
   */
  public Run start(String test, Consumer<Orca.Builder> options) throws TestNotFoundException {
    return start(builder(test, options));
  }

  /**
   * Starts a run that the caller has configured, such as {@code Orca.test(ShopTest::new)}. The run
   * gets the application's sinks, but not its swarm or its folder of secrets. The builder is not
   * changed.
   *
   * @throws TestNotFoundException if there is no such test
   * @throws RejectedExecutionException if {@code orca.max-runs} are active, or the application is
   *     shutting down
   * @see Orca.Builder#start()
   */
  public Run start(Orca.Builder builder) throws TestNotFoundException {
    reserve();
    Run run;
    try {
      run = startWithSinks(builder.copy());
    } catch (Throwable e) {
      release();
      throw e;
    }
    if (!register(run)) {
      // close() does not know this run, which must end before Spring destroys its sinks.
      run.stop(SHUTTING_DOWN);
      run.abort(SHUTTING_DOWN);
      await(List.of(run), AFTER_ABORT);
      throw new RejectedExecutionException(SHUTTING_DOWN);
    }
    return run;
  }

  /** Lists the tests at an address, with the application's loader; see {@link Orca#tests}. */
  public List<String> tests(String address) throws TestNotFoundException {
    return Orca.tests(loader, address);
  }

  /**
   * Describes what {@link #start(String, Consumer)} would run; see {@link Orca.Builder#describe}.
   * This runs test code in the application, and does not count toward {@code orca.max-runs}.
   */
  public TestDescription describe(String test, Consumer<Orca.Builder> options)
      throws TestNotFoundException {
    return builder(test, options).describe();
  }

  private Orca.Builder builder(String test, Consumer<Orca.Builder> options) {
    Orca.Builder builder = Orca.test(loader, test);
    swarm.ifPresent(builder::on);
    options.accept(builder);
    Optional.ofNullable(properties.secretsFolder())
        .map(Orca::secretsIn)
        .ifPresent(builder::secrets);
    return builder;
  }

  private Run startWithSinks(Orca.Builder builder) throws TestNotFoundException {

    Path folder = properties.folder();
    if (folder != null && builder.results().isEmpty()) {
      builder.results(ResultFiles.under(folder));
    }
    List<ResultSink> beans = sinks.forRun();
    beans.forEach(builder::sink);
    try {
      return builder.start();
    } catch (Throwable e) {
      for (ResultSink unused : beans) {
        try {
          unused.close();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        } catch (Exception closing) {
          e.addSuppressed(closing);
        }
      }
      throw e;
    }
  }

  private synchronized void reserve() {
    if (closed) {
      throw new RejectedExecutionException(SHUTTING_DOWN);
    }
    if (starting + runs.active().size() >= properties.maxRuns()) {
      throw new RejectedExecutionException(
          "limit of %s concurrent runs reached: stop one, wait, or raise orca.max-runs"
              .formatted(properties.maxRuns()));
    }
    starting++;
  }

  private synchronized void release() {
    starting--;
  }

  private synchronized boolean register(Run run) {
    release();
    if (closed) {
      return false;
    }
    runs.add(run);
    return true;
  }

  /**
   * Returns the active runs and the latest {@code orca.kept-runs} that have ended, oldest first.
   */
  public List<Run> all() {
    return runs.all();
  }

  /** Returns the run with this id, if it is among {@link #all()}. */
  public Optional<Run> find(String id) {
    return all().stream().filter(run -> run.id().equals(id)).findFirst();
  }

  /**
   * Stops all runs as {@link Verdict#INTERRUPTED}, and rejects new ones. Waits for their results
   * for {@code orca.shutdown-timeout}, then aborts them and waits another five seconds. Spring
   * calls this as soon as the application begins to shut down.
   */
  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    runs.active().forEach(run -> run.stop(SHUTTING_DOWN));
    await(runs.active(), properties.shutdownTimeout());
    runs.active().forEach(run -> run.abort(SHUTTING_DOWN));
    await(runs.active(), AFTER_ABORT);
    runs.active()
        .forEach(run -> LOG.warn("run {} did not end in time; its result is lost", run.id()));
    Orca.closeDescribedTests();
  }

  private static void await(List<Run> runs, Duration max) {
    long deadline = System.nanoTime() + max.toNanos();
    for (Run run : runs) {
      try {
        run.await(Duration.ofNanos(deadline - System.nanoTime()));
      } catch (IllegalStateException e) {
        LOG.warn("run {} ended without a result", run.id(), e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
