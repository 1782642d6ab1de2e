package io.orcastrike.core.internal.probe;

import io.orcastrike.api.Cost;
import io.orcastrike.core.internal.probe.ProbeBatch.Definition;
import io.orcastrike.core.internal.probe.ProbeBatch.Increase;
import io.orcastrike.core.internal.probe.ProbeBatch.Sample;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Analysis;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what probes record, by the seconds of the run, until the leader takes it.
 *
 * <p>Safe for use by many threads.
 */
public final class ProbeBuffer {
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
  private final Analyses analyses = new Analyses();
  private @Nullable Instant start;

  /** The seconds between which iterations may have run. */
  private double loadFrom;

  private double loadTo = Double.POSITIVE_INFINITY;

  /** What is needed to notice that a metric has changed. */
  private record Series(int number, Kind kind, String description) {}

  /** Creates an empty buffer; the parameters are those of {@link RunProbes}. */
  public ProbeBuffer(
      Clock clock, Set<String> required, int measuredFrom, UnaryOperator<String> mask) {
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
  public synchronized void begin(Instant t0, Instant now) {
    start = t0;
    loadFrom = seconds(t0, now);
  }

  /** Notes that the last iteration has ended. The earliest time counts. */
  public synchronized void end(Instant now) {
    if (start != null) {
      loadTo = Math.min(loadTo, seconds(start, now));
    }
  }

  /** Removes and returns what was recorded, if anything. */
  public synchronized Optional<ProbeBatch> take() {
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
            probes.stream().map(OfProbe::result).toList(),
            analyses,
            largest,
            partialCosts(),
            probes.stream()
                .flatMap(OfProbe::withReplicas)
                .filter(one -> one.hasData || one.replicas.isEmpty())
                .map(OfProbe::instance)
                .toList());

    methods.clear();
    return taken;
  }

  /** The probes of one type add up their counters, so one that misses a process spoils the sums. */
  private Map<String, List<Fault>> partialCosts() {
    Map<String, List<Fault>> partial = new HashMap<>();
    for (List<OfProbe> alike :
        probes.stream().collect(Collectors.groupingBy(each -> each.type)).values()) {
      List<Fault> faults = faults(alike);
      if (!faults.isEmpty()
          || alike.stream().anyMatch(each -> each.missedReplica() || !each.result().hasData())) {
        alike.stream()
            .flatMap(OfProbe::withReplicas)
            .flatMap(one -> one.counters.stream())
            .forEach(counter -> partial.put(counter.getLast(), faults));
      }
    }
    return partial;
  }

  synchronized List<Fault> faults() {
    return faults(probes);
  }

  private List<Fault> faults(List<OfProbe> of) {
    return of.stream()
        .filter(each -> each.withReplicas().anyMatch(one -> one.hasSeveralAddresses))
        .<Fault>map(each -> new Fault.SeveralAddresses(mask.apply(each.probe)))
        .toList();
  }

  synchronized List<String> warnings() {
    return probes.stream().flatMap(OfProbe::lines).distinct().toList();
  }

  /** Returns a recorder with limits of its own. */
  public synchronized Probe.Recorder recorder(String probe, String type, List<String> secrets) {
    probes.add(new OfProbe(probe, "", type, secrets));
    return probes.getLast();
  }

  private final class OfProbe implements Probe.Recorder {
    private final String probe;

    /** Empty in the probe's own recorder. */
    private final String replica;

    private final String type;
    private final List<String> secrets;
    private final SecretMask credentials;
    private final SecretMask credentialsInNames;
    private final Set<List<String>> counters = new HashSet<>();
    private final List<OfProbe> replicas = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> misses = new LinkedHashSet<>();
    private final Set<String> sources = new HashSet<>();
    private boolean hasData;
    private boolean hasSeveralAddresses;
    private int metrics;
    private boolean sawInfinity;
    private boolean isPresent = true;

    /** The measured seconds up to the last call of {@link #present}. */
    private double elapsed = measuredSeconds();

    /** Those of them in which it was absent. */
    private double absent = elapsed;

    OfProbe(String probe, String replica, String type, List<String> secrets) {
      this.credentials = SecretMask.of(secrets);
      this.credentialsInNames =
          SecretMask.of(secrets.stream().filter(WORD.asMatchPredicate().negate()).toList());
      this.probe = probe;
      this.replica = replica;
      this.type = type;
      this.secrets = secrets;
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
    public void sample(Cost cost, Instant time, String method, String label, double weight) {
      synchronized (ProbeBuffer.this) {
        if (start != null
            && seconds(start, time) >= measuredFrom
            && seconds(start, time) <= loadTo) {
          methods
              .computeIfAbsent(cost, _ -> new MethodWeights())
              .add(mask(method), mask(label), weight);
        }
      }
    }

    @Override
    public <A extends Analysis> A analysis(Class<A> analysis) {
      return analyses.get(analysis);
    }

    @Override
    public double second(Instant time) {
      synchronized (ProbeBuffer.this) {
        return start == null ? Double.NEGATIVE_INFINITY : reading(start, time);
      }
    }

    @Override
    public int measuredFrom() {
      return measuredFrom;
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
      return define(
          new TargetMetric(nameWith(List.of(replica)), name, Kind.NUMBER, "the rest of " + name),
          isSum);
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
      TargetMetric shown = harmless(metric);
      sources.add(shown.source());
      changed.put(number, new Definition(number, shown, isSum));
      return next;
    }

    @Override
    public String mask(String name) {
      return credentialsInNames.apply(mask.apply(name));
    }

    /** Masks before it clips, since a part of a secret would not be recognized. */
    private String harmless(String name) {
      String masked = required.contains(name) ? mask.apply(name) : mask(name);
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
          TextClipper.text(mask(metric.description()), MAX_TEXT),
          metric.cause(),
          TextClipper.name(mask(metric.resource()), MAX_TEXT));
    }

    @Override
    public void warn(String text) {
      addTo(warnings, text);
    }

    @Override
    public void missed(String reason) {
      addTo(misses, reason);
    }

    @Override
    public void severalAddresses() {
      synchronized (ProbeBuffer.this) {
        hasSeveralAddresses = true;
      }
    }

    private void addTo(Set<String> texts, String text) {
      String line = ForeignText.line(text, mask.andThen(credentials), MAX_WARNING);
      synchronized (ProbeBuffer.this) {
        if (texts.size() < MAX_WARNINGS) {
          texts.add(line);
        }
      }
    }

    @Override
    public Probe.Recorder replica(String name) {
      synchronized (ProbeBuffer.this) {
        replicas.add(new OfProbe(probe, name, type, secrets));
        return replicas.getLast();
      }
    }

    @Override
    public void present(boolean isPresent) {
      synchronized (ProbeBuffer.this) {
        double now = measuredSeconds();
        absent += this.isPresent ? 0 : now - elapsed;
        elapsed = now;
        this.isPresent = isPresent;
      }
    }

    ProbeResult result() {
      return new ProbeResult(type, withReplicas().anyMatch(one -> one.hasData));
    }

    ProbeTotals.Instance instance() {
      present(isPresent); // counts the time since the last call
      return new ProbeTotals.Instance(
          mask.apply(nameWith(List.of(replica))),
          new ProbeResult(type, hasData),
          Set.copyOf(sources),
          (int) Math.ceil(absent));
    }

    Stream<OfProbe> withReplicas() {
      return Stream.concat(Stream.of(this), replicas.stream().flatMap(OfProbe::withReplicas));
    }

    boolean missedReplica() {
      return withReplicas().anyMatch(one -> !one.misses.isEmpty())
          || replicas.stream().map(one -> one.hasData).distinct().count() > 1;
    }

    /** Returns each warning once, with the replicas that have it. */
    Stream<String> lines() {
      Map<String, List<String>> byText = new LinkedHashMap<>();
      for (OfProbe one : withReplicas().toList()) {
        Stream.concat(one.misses.stream(), one.warnings.stream())
            .forEach(text -> byText.computeIfAbsent(text, _ -> new ArrayList<>()).add(one.replica));
      }
      return byText.entrySet().stream()
          .map(each -> mask.apply(nameWith(each.getValue())) + ": " + each.getKey());
    }

    private String nameWith(List<String> names) {
      String at = names.stream().filter(name -> !name.isEmpty()).collect(Collectors.joining(", "));
      return at.isEmpty() ? probe : probe + " at " + at;
    }
  }

  /** Returns for how long the load has run since the warm-up. */
  private double measuredSeconds() {
    double now = start == null ? 0 : seconds(start, Instant.EPOCH.plusNanos(clock.wallNanos()));
    return Math.max(0, Math.min(now, loadTo) - measuredFrom);
  }

  private static List<String> key(TargetMetric metric) {
    return List.of(
        TextClipper.name(metric.source(), MAX_TEXT), TextClipper.name(metric.name(), MAX_TEXT));
  }

  /**
   * Returns the {@linkplain Probe.Recorder#second second of the run} at which a counter was read.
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
