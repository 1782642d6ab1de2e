package io.orcastrike.core.internal.drone;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.WarmUp;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.internal.engine.EventLoops;
import io.orcastrike.core.internal.engine.InFlight;
import io.orcastrike.core.internal.engine.RequestLog;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.FeederFiles;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.SetUpRows;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.recorder.BackgroundRecorder;
import io.orcastrike.core.internal.recorder.CalledTargets;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.spi.LoadedBundle;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A loaded and planned test on a drone, and the context passed to its preparation.
 *
 * <p>Safe for use by many threads.
 */
public final class DroneTestContext implements DroneContext, ClientContext {
  private static final int MAX_RESULT_CHARACTERS = 32 * 1024;
  private static final int MAX_WARNINGS = 10;
  private static final int MAX_WARNING_LENGTH = 1_000;

  private final String drone;
  private final String droneId = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  private final String runId;
  private final LoadedBundle loaded;
  private final Parameters parameters;
  private final SecretMask mask;
  private final Map<String, String> values;
  private final SetUpRows setUpRows;
  private final RunPlan plan;
  private final DroneLimits limits;
  private final DroneWarmUp engine;
  private final Map<String, String> results = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> setup = new TreeMap<>();
  private final Set<String> clientWarnings = new TreeSet<>();
  private final CalledTargets targets = new CalledTargets();
  private final EventLoops eventLoops = new EventLoops();
  private final BackgroundRecorder background = new BackgroundRecorder();
  private final Cleanup cleanup;
  private final Optional<Path> requestFolder;
  private final AtomicReference<@Nullable RequestLog> requestLog = new AtomicReference<>();
  private int resultCharacters;

  /** Plans the test; runs the author's {@code plan}. */
  DroneTestContext(
      DroneSettings settings,
      String runId,
      LoadedBundle loaded,
      Message.Invitation invitation,
      SetUpRows setUpRows,
      Parameters parameters) {
    this.drone = settings.name();
    this.engine = settings.warmUp();
    this.limits = settings.limits();
    this.requestFolder = settings.requestLog();
    this.runId = runId;
    this.loaded = loaded;
    this.parameters = parameters;
    this.mask = new SecretMask(parameters);
    this.cleanup = new Cleanup(loaded.test(), loaded.classLoader(), mask);
    this.values = invitation.values();
    this.setUpRows = setUpRows;
    this.plan =
        RunPlan.of(
            loaded.test().plan(parameters),
            invitation.overrides().decode(),
            loaded.classLoader(),
            setUpRows);
  }

  public RunPlan plan() {
    return plan;
  }

  public LoadedBundle loaded() {
    return loaded;
  }

  /** Returns the test's results, with secrets masked. */
  Map<String, String> results() {
    Map<String, String> masked = new TreeMap<>();
    results.forEach((name, value) -> masked.put(mask.apply(name), mask.apply(value)));
    return masked;
  }

  /** Returns the setup that the test's clients reported, with secrets masked. */
  synchronized Map<String, List<String>> setup() {
    Map<String, List<String>> masked = new TreeMap<>();
    setup.forEach(
        (name, values) -> masked.put(mask.apply(name), values.stream().map(mask).toList()));
    return masked;
  }

  /** Returns the warnings of the test's clients, with secrets masked. */
  public synchronized List<String> clientWarnings() {
    return clientWarnings.stream()
        .map(text -> ForeignText.line(text, all -> mask.quote(all, List.of()), MAX_WARNING_LENGTH))
        .toList();
  }

  /** Returns the services that the test's clients called, with secrets masked. */
  List<String> targets() {
    return targets.names(mask);
  }

  EventLoops eventLoops() {
    return eventLoops;
  }

  BackgroundRecorder background() {
    return background;
  }

  public SecretMask mask() {
    return mask;
  }

  /**
   * Creates the recorder for this drone's writes.
   *
   * @param number the drone's index in the team
   */
  public WriteRecorder writeRecorder(int number) {
    return new WriteRecorder(WriteIds.of(runId, plan.plan()), number);
  }

  /** Returns an error reader that masks the test's secrets. */
  public ErrorReader errors() {
    return new ErrorReader(loaded.test().getClass().getName(), mask);
  }

  /**
   * Opens the request log, if the drone keeps one. {@link #cleanUp} closes it.
   *
   * @param number the drone's index in the team
   */
  Optional<RequestLog> openRequestLog(int number, List<InFlight> users, long toWallNanos) {
    Optional<RequestLog> log =
        requestFolder
            .map(folder -> RequestLog.path(folder, runId, number))
            .map(path -> new RequestLog(path, drone, errors(), users, toWallNanos));
    log.ifPresent(requestLog::set);
    return log;
  }

  public Cleanup cleanup() {
    return cleanup;
  }

  /**
   * Performs the {@link Cleanup}, the first time only.
   *
   * @return what went wrong, as text
   */
  public List<String> cleanUp() throws InterruptedException {
    List<String> warnings = new ArrayList<>();
    try {
      warnings.addAll(cleanup.run());
    } finally {
      RequestLog log = requestLog.getAndSet(null);
      if (log != null) {
        log.close().ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  @Override
  public <T extends AutoCloseable> T closeAtEnd(T resource) {
    return cleanup.resources().add(resource);
  }

  @Override
  public String name() {
    return drone;
  }

  @Override
  public String droneId() {
    return droneId;
  }

  @Override
  public String runId() {
    return runId;
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public Map<String, String> values() {
    return values;
  }

  @Override
  public <T> List<T> rows(Feeder<T> feeder) {
    return FeederFiles.sharedRows(feeder, () -> setUpRows.rows(feeder, loaded.classLoader()));
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    return type.cast(this);
  }

  @Override
  public Duration warmUpLength() {
    return engine.clientLength(plan);
  }

  @Override
  public void warmUp(WarmUp warmUp) throws InterruptedException {
    engine.warm(warmUp);
  }

  @Override
  public void watchEventLoop(Executor loop) {
    eventLoops.add(loop);
  }

  @Override
  public void count(String counter, long amount) {
    background.count(counter, amount);
  }

  @Override
  public void record(String distribution, double value) {
    background.record(distribution, value);
  }

  @Override
  public void requirePermitted(Target target) {
    limits.requirePermitted(target);
  }

  @Override
  public synchronized void result(String name, String value) {
    String replaced = results.get(name);
    int freed = replaced == null ? 0 : name.length() + replaced.length();
    reserve(name, name.length() + value.length() - freed);
    results.put(name, value);
  }

  @Override
  public synchronized void reportSetup(String name, String value) {
    if (!setup.getOrDefault(name, Set.of()).contains(value)) {
      reserve(name, name.length() + value.length());
      setup.computeIfAbsent(name, _ -> new TreeSet<>()).add(value);
    }
  }

  @Override
  public void reportTarget(String origin) {
    targets.add(origin);
  }

  @Override
  public String withoutSecrets(String text) {
    return mask.apply(text);
  }

  @Override
  public synchronized void warn(String text) {
    if (clientWarnings.size() < MAX_WARNINGS) {
      clientWarnings.add(text);
    }
  }

  /** Results and setup share a limit, since they are sent in one message. */
  private void reserve(String name, int characters) {
    int size = resultCharacters + characters;
    if (size > MAX_RESULT_CHARACTERS) {
      throw new IllegalArgumentException(
          "drone results must total at most %s characters, would be %s (result \"%s\")"
              .formatted(Formats.count(MAX_RESULT_CHARACTERS), Formats.count(size), name));
    }
    resultCharacters = size;
  }
}
