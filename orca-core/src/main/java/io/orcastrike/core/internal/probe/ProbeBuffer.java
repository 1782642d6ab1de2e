package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Cost;
import io.orcastrike.core.internal.bundle.SecretMask;
import io.orcastrike.core.internal.probe.ProbeBatch.Definition;
import io.orcastrike.core.internal.probe.ProbeBatch.Increase;
import io.orcastrike.core.internal.probe.ProbeBatch.Sample;
import io.orcastrike.core.internal.profile.DatabaseRecorder;
import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.core.internal.profile.DumpRecorder;
import io.orcastrike.core.internal.profile.MethodWeights;
import io.orcastrike.core.internal.profile.Site;
import io.orcastrike.core.internal.profile.ThreadDump;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects what probes record, by the seconds of the run, until the leader takes it.
 *
 * <p>Safe for use by many threads.
 */
final class ProbeBuffer {
  /** Masking a password such as "test" in "latest_orders" would garble the name, and reveal it. */
  private static final Pattern WORD = Pattern.compile("[a-z]{1,10}");

  /** The limit for each probe. Metrics that thresholds need are accepted up to twice this limit. */
  private static final int MAX_METRICS = 100;

  private static final int MAX_WARNINGS = 10;
  private static final int MAX_INCREASES = 100_000;
  private static final int MAX_TEXT = 300;
  private static final int MAX_WARNING = 1_000;

  /** The length that a value for a single instant is given, in seconds. */
  private static final double INSTANT = 0.001;

  private final Clock clock;
  private final Set<String> required;
  private final int measuredFrom;
  private final UnaryOperator<String> mask;
  private final Map<List<String>, Series> known = new HashMap<>();
  private final Map<Integer, Definition> changed = new LinkedHashMap<>();
  private final Map<List<Integer>, Sample> samples = new LinkedHashMap<>();
  private final List<Increase> increases = new ArrayList<>();
  private final List<OfProbe> probes = new ArrayList<>();
  private final Map<Cost, MethodWeights> methods = new EnumMap<>(Cost.class);
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<String, DumpHistory> dumps = new LinkedHashMap<>();
  private final Map<String, DatabaseHistory> databases = new LinkedHashMap<>();
  private @Nullable Instant start;

  /** The seconds between which iterations may have run. */
  private double loadFrom;

  private double loadTo = Double.POSITIVE_INFINITY;

  /** What is needed to notice that a metric has changed. */
  private record Series(int number, Kind kind, String description) {}

  ProbeBuffer(Clock clock, Set<String> required, int measuredFrom, UnaryOperator<String> mask) {
    this.clock = clock;
    this.required = required;
    this.measuredFrom = measuredFrom;
    this.mask = mask;
  }

  /**
   * Sets the start of the load. Nothing is recorded before this call.
   *
   * @param now the current time, at which no iteration has started yet, even if {@code t0} has
   *     passed
   */
  synchronized void begin(Instant t0, Instant now) {
    start = t0;
    loadFrom = seconds(t0, now);
  }

  /** Notes that the last iteration has ended. The earliest time counts. */
  synchronized void end(Instant now) {
    if (start != null) {
      loadTo = Math.min(loadTo, seconds(start, now));
    }
  }

  /** Removes and returns what was recorded, if anything. */
  synchronized Optional<ProbeBatch> take() {
    if (samples.isEmpty() && increases.isEmpty()) {
      return Optional.empty();
    }
    ProbeBatch batch =
        new ProbeBatch(List.copyOf(changed.values()), List.copyOf(samples.values()), increases);
    changed.clear();
    samples.clear();
    increases.clear();
    return Optional.of(batch);
  }

  /** Removes and returns what is not part of any batch. */
  synchronized ProbeTotals takeTotals() {
    Map<String, List<CostResult.Method>> largest = new HashMap<>();
    methods.forEach((cost, weights) -> largest.put(cost.id(), weights.largest()));
    ProbeTotals taken =
        new ProbeTotals(
            probes.stream().map(each -> new ProbeResult(each.type, each.hasData)).toList(),
            List.copyOf(dumps.values()),
            List.copyOf(databases.values()),
            largest);
    dumps.clear();
    databases.clear();
    methods.clear();
    return taken;
  }

  synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns a recorder with limits of its own. */
  synchronized Probe.Recorder recorder(String probe, String type, List<String> secrets) {
    probes.add(new OfProbe(probe, type, secrets));
    return probes.getLast();
  }

  private final class OfProbe implements Probe.Recorder, DumpRecorder, DatabaseRecorder {
    private final String probe;
    private final String type;
    private final SecretMask credentials;
    private final SecretMask credentialsInNames;
    private final Set<List<String>> counters = new HashSet<>();
    private boolean hasData;
    private int metrics;
    private int warned;
    private boolean sawInfinity;

    OfProbe(String probe, String type, List<String> secrets) {
      this.credentials = SecretMask.of(secrets);
      this.credentialsInNames =
          SecretMask.of(secrets.stream().filter(WORD.asMatchPredicate().negate()).toList());
      this.probe = probe;
      this.type = type;
    }

    @Override
    public Set<String> required() {
      return required;
    }

    @Override
    public void set(TargetMetric metric, Instant from, Instant to, double value) {
      record(metric, false, from, to, value);
    }

    @Override
    public void add(TargetMetric metric, Instant from, Instant to, double value) {
      record(metric, true, from, to, value);
    }

    @Override
    public void count(String source, String name, Instant from, Instant to, double amount) {
      synchronized (ProbeBuffer.this) {
        if (start == null
            || reading(start, to) <= 0
            || !to.isAfter(from)
            || !(Math.abs(amount) <= 1e18)) {
          return;
        }
        List<String> key = List.of(TextClipper.name(mask.apply(source), MAX_TEXT), harmless(name));
        boolean fits =
            counters.contains(key)
                || counters.size() < (required.contains(name) ? 2 : 1) * MAX_METRICS;
        if (fits && increases.size() < MAX_INCREASES) {
          counters.add(key);
          hasData |= reading(start, to) > measuredFrom;
          increases.add(
              new Increase(
                  key.getFirst(), key.getLast(), reading(start, from), reading(start, to), amount));
        } else {
          warn("it has too many counters, so some costs are left out");
        }
      }
    }

    @Override
    public void sampled(Cost cost, Instant time, Optional<Site> site, double weight) {
      synchronized (ProbeBuffer.this) {
        if (start != null
            && seconds(start, time) >= measuredFrom
            && seconds(start, time) <= loadTo) {
          methods
              .computeIfAbsent(cost, any -> new MethodWeights())
              .add(site.map(each -> each.masked(this::masked)), weight);
        }
      }
    }

    @Override
    public void dumped(String source, Instant time, ThreadDump dump) {
      synchronized (ProbeBuffer.this) {
        if (start == null || time.isBefore(start)) {
          history(source).addBeforeLoad(dump);
        } else {
          history(source).add((int) seconds(start, time), dump);
        }
      }
    }

    private DumpHistory history(String source) {
      return dumps.computeIfAbsent(
          source, any -> new DumpHistory(mask.apply(source), this::masked));
    }

    @Override
    public void paused(String source, Instant time, Duration pause) {
      synchronized (ProbeBuffer.this) {
        if (start != null && !time.isBefore(start)) {
          history(source).addPause(pause);
        }
      }
    }

    @Override
    public void pinned(String source, Instant time, Site site, Duration duration) {
      synchronized (ProbeBuffer.this) {
        if (start != null && seconds(start, time) >= measuredFrom) {
          history(source).addPinned(site, duration);
        }
      }
    }

    @Override
    public void executed(String source, Instant from, Instant to, Map<String, Usage> statements) {
      Usage all = statements.values().stream().reduce(Usage.NONE, Usage::plus);
      count(source, Cost.DATABASE_STATEMENTS.id(), from, to, (double) all.calls());
      count(source, Cost.DATABASE_BLOCKS.id(), from, to, (double) all.blocks());
      synchronized (ProbeBuffer.this) {
        // Begin at the same reading as CostHistory, so that statements and costs cover the same
        // time.
        if (start != null && reading(start, measuredFrom == 0 ? to : from) > measuredFrom) {
          database(source).add(reading(start, from), reading(start, to), statements);
        }
      }
    }

    @Override
    public void observed(String source, Instant time, Map<Session, Integer> sessions) {
      for (State state : List.of(State.RUNNING, State.BLOCKED)) {
        int count =
            sessions.entrySet().stream()
                .filter(each -> each.getKey().state() == state)
                .mapToInt(Map.Entry::getValue)
                .sum();
        set(DatabaseHistory.metric(source, state), time, time, count);
      }
      synchronized (ProbeBuffer.this) {
        if (start != null && !time.isBefore(start)) {
          database(source).add((int) seconds(start, time), sessions);
        }
      }
    }

    @Override
    public void sized(String source, Map<String, Long> tables) {
      synchronized (ProbeBuffer.this) {
        database(source).setTables(tables);
      }
    }

    private DatabaseHistory database(String source) {
      return databases.computeIfAbsent(
          source, any -> new DatabaseHistory(mask.apply(source), this::masked));
    }

    private void record(
        TargetMetric metric, boolean isSum, Instant from, Instant to, double value) {
      synchronized (ProbeBuffer.this) {
        if (start == null || Double.isNaN(value)) {
          return;
        }
        double now = seconds(start, Instant.EPOCH.plusNanos(clock.wallNanos()));
        boolean isInstant = from.equals(to) && !isSum;
        double reportedEnd = seconds(start, to) + (isInstant ? INSTANT : 0);
        // Keep only the part from the start of the load until a second from now.
        double begin = Math.max(0, seconds(start, from));
        double end = Math.min(reportedEnd, now + 1);
        Series series = begin < end ? seriesOf(metric, isSum) : null;
        if (series != null) {
          hasData |= end > measuredFrom;
          spread(series.number(), begin, end, finite(metric, value));
        }
      }
    }

    /** Dropping an infinite value would let a threshold pass. */
    private double finite(TargetMetric metric, double value) {
      if (Math.abs(value) <= 1e18) {
        return value;
      }
      if (!sawInfinity) {
        sawInfinity = true;
        warn(metric.name() + " was infinite or beyond 1e18, which is recorded as 1e18");
      }
      return Math.copySign(1e18, value);
    }

    /** Adds at most three samples, however long the period is. */
    private void spread(int series, double begin, double end, double value) {
      int from = (int) begin;
      while (from < end) {
        double length = Math.min(end, from + 1.0) - Math.max(begin, from);
        int to = length < 1 ? from + 1 : Math.max(from + 1, (int) end);
        Sample part = new Sample(series, from, to, value * length, length, value);
        samples.merge(List.of(series, from, to), part, Sample::plus);
        from = to;
      }
    }

    /** Returns the series that takes a metric's values, or null if the probe has too many. */
    private @Nullable Series seriesOf(TargetMetric metric, boolean isSum) {
      if (known.containsKey(key(metric))) {
        return define(metric, isSum);
      }
      Optional<String> wanted =
          required.stream().filter(metric::isNamed).max(Comparator.comparingInt(String::length));
      if (metrics < (wanted.isPresent() ? 2 * MAX_METRICS : MAX_METRICS)) {
        metrics++;
        return define(metric, isSum);
      }
      if (wanted.isEmpty()) {
        warn("it has too many series; only the first %s are kept".formatted(MAX_METRICS));
        return null;
      }
      // Dropping the values would let the threshold pass.
      String name = wanted.get();
      warn("it has too many series; the rest of %s are combined into one".formatted(name));
      return define(new TargetMetric(probe, name, Kind.NUMBER, "the rest of " + name), isSum);
    }

    private Series define(TargetMetric metric, boolean isSum) {
      List<String> key = key(metric);
      String description = TextClipper.name(metric.description(), MAX_TEXT);
      Series before = known.get(key);
      if (before != null
          && before.kind() == metric.kind()
          && before.description().equals(description)) {
        return before;
      }
      int number = before == null ? known.size() : before.number();
      Series next = new Series(number, metric.kind(), description);
      known.put(key, next);
      changed.put(number, new Definition(number, harmless(metric), isSum));
      return next;
    }

    /** Masks a name from the target, such as that of a metric, a method or a table. */
    private String masked(String text) {
      return credentialsInNames.apply(mask.apply(text));
    }

    /** Masks before it clips, since a part of a secret would not be recognized. */
    private String harmless(String name) {
      String masked = required.contains(name) ? mask.apply(name) : masked(name);
      if (masked.length() <= MAX_TEXT || required.contains(masked)) {
        return masked;
      }
      warn("names of series longer than %s characters are clipped".formatted(MAX_TEXT));
      return TextClipper.name(masked, MAX_TEXT);
    }

    private TargetMetric harmless(TargetMetric metric) {
      return new TargetMetric(
          TextClipper.name(mask.apply(metric.source()), MAX_TEXT),
          harmless(metric.name()),
          metric.kind(),
          TextClipper.text(masked(metric.description()), MAX_TEXT),
          metric.cause(),
          TextClipper.name(masked(metric.resource()), MAX_TEXT));
    }

    @Override
    public void warn(String text) {
      String line =
          mask.apply(probe) + ": " + ForeignText.line(text, mask.andThen(credentials), MAX_WARNING);
      synchronized (ProbeBuffer.this) {
        if (warned < MAX_WARNINGS && warnings.add(line)) {
          warned++;
        }
      }
    }
  }

  private static List<String> key(TargetMetric metric) {
    return List.of(
        TextClipper.name(metric.source(), MAX_TEXT), TextClipper.name(metric.name(), MAX_TEXT));
  }

  /**
   * Returns the second of the run at which a counter was read. Iterations are counted by whole
   * seconds. So a reading before the first iteration is moved back to second 0, and a reading after
   * the last is moved to the end of that second. The two readings then enclose all iterations.
   */
  private double reading(Instant t0, Instant time) {
    double second = seconds(t0, time);
    if (second <= loadFrom) {
      return Math.min(second, 0);
    }
    return second < loadTo ? second : Math.max(second, Math.ceil(loadTo));
  }

  private static double seconds(Instant from, Instant to) {
    Duration between = Duration.between(from, to);
    return between.getSeconds() + between.getNano() / 1e9;
  }
}
