package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.UsageException;
import io.orcastrike.core.internal.metrics.ErrorSamples;
import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.TextShape;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts a drone's errors in up to 100 groups per run; the rest go under "other". Each sample
 * appears in only one snapshot.
 *
 * <p>Reading what an error said can cost far more than its request, since a response is unpacked,
 * parsed and masked. So it takes only a small share of one processor's time. Beyond that, it reads
 * rare errors, a few short ones, and one of each group each second.
 *
 * <p>Safe for use by many threads.
 */
public final class ErrorRecorder {
  /** Reading may take one part in so many of the time. */
  private static final int READING_SHARE = 50;

  /** For how long unused time is saved up, so that a short burst is read in full. */
  private static final long MAX_SAVED_NANOS = 15_000_000_000L;

  private static final long MAX_DEBT_NANOS = 1_000_000_000L;

  /** Errors that stay this rare are all read, since a busy machine makes any read seem slow. */
  private static final int FEW_ERRORS_PER_CUT = 25;

  /** Short texts are cheap, though a busy machine makes them seem slow. So many are always read. */
  private static final int SHORT_READS_PER_CUT = 50;

  /** A text is not cheap if so many reads in a row were slow, as with the title of a huge page. */
  private static final int MAX_SLOW_READS = 10;

  private static final long SLOW_READ_NANOS = 2_000_000L;

  private final Object lock = new Object();
  private final ErrorReader reader;
  private final Map<ErrorKey, Group> groups = new LinkedHashMap<>();
  private final Group others = new Group(ErrorKey.OTHER);
  private final long t0;

  /** The instant from which there is time for reading again. */
  private long readableAt;

  private int readsSinceCut;
  private long errorsSinceCut;
  private long errorsOfLastCut;

  /** An error group, with the details not yet sent in a snapshot. */
  private static final class Group {
    private final ErrorKey key;
    private final Set<Long> sampleShapes = new HashSet<>();
    private final List<String> newSamples = new ArrayList<>();
    private final VariantRecorder variants = new VariantRecorder();
    private List<ErrorGroup.Example> examples = List.of();
    private boolean hasNewExamples;
    private long count;
    private long warmUp;
    private int second;
    private boolean wasShort = true;
    private long slowReads;

    /** The errors of the second before, until their snapshot is taken. */
    private MetricsSnapshot.@Nullable Failures ended;

    Group(ErrorKey key) {
      this.key = key;
    }

    /** Keeps a new second apart, since a snapshot is taken a little after its end. */
    void moveTo(int now) {
      if (now > second && ended == null) {
        ended = count == 0 ? null : take();
        second = now;
      }
    }

    void count(boolean isWarmUp, ErrorGroup.Example iteration) {
      count++;
      warmUp += isWarmUp ? 1 : 0;
      if (!key.equals(ErrorKey.OTHER)) {
        offer(iteration);
      }
    }

    /** Moves the errors before a second to a list. */
    void cut(int to, List<MetricsSnapshot.Failures> failures) {
      if (ended != null) {
        failures.add(ended);
        ended = null;
      }
      if (count > 0 && second < to) {
        failures.add(take());
      }
    }

    private MetricsSnapshot.Failures take() {
      MetricsSnapshot.Failures failures =
          new MetricsSnapshot.Failures(
              key,
              count,
              warmUp,
              newSamples,
              variants.cut(count - warmUp),
              hasNewExamples ? examples : List.of());
      count = 0;
      warmUp = 0;
      newSamples.clear();
      hasNewExamples = false;
      return failures;
    }

    private void offer(ErrorGroup.Example example) {
      if (examples.size() < ErrorGroupData.MAX_EXAMPLES
          || ErrorGroup.Example.ORDER.compare(example, examples.getLast()) < 0) {
        List<ErrorGroup.Example> merged = ErrorSamples.merge(examples, List.of(example));
        hasNewExamples |= !merged.equals(examples);
        examples = merged;
      }
    }
  }

  ErrorRecorder(ErrorReader reader, long t0) {
    this.reader = reader;
    this.t0 = t0;
    readableAt = t0 - MAX_SAVED_NANOS;
  }

  /**
   * Counts an error of a user who has these tokens.
   *
   * @param clock the run's, in nanoseconds
   */
  void add(
      String scenario,
      String step,
      Throwable error,
      boolean isWarmUp,
      ErrorGroup.Example iteration,
      List<String> tokens,
      LongSupplier clock) {
    ErrorKey key = reader.key(scenario, step, error);
    long start = clock.getAsLong();
    Group group;
    synchronized (lock) {
      // The leader must learn of a mistake in the test, since that ends the run.
      int spare = key.type().equals(UsageException.class.getName()) ? 1 : 0;
      boolean isKept =
          groups.size() < MetricLimits.MAX_ERROR_GROUPS + spare || groups.containsKey(key);
      group = isKept ? groups.computeIfAbsent(key, Group::new) : others;
      group.moveTo(MetricsRecorder.second(t0, start));
      boolean isCheap = group.wasShort && group.slowReads < MAX_SLOW_READS;
      errorsSinceCut++;
      boolean isRare = Math.max(errorsSinceCut, errorsOfLastCut) <= FEW_ERRORS_PER_CUT;
      boolean isAffordable =
          isRare || start - readableAt >= 0 || (isCheap && readsSinceCut < SHORT_READS_PER_CUT);
      if (!isKept || !(isAffordable || group.variants.lacks(isWarmUp))) {
        group.count(isWarmUp, iteration);
        return;
      }
      readsSinceCut++;
    }
    // Outside the lock: it is test code and may be slow.
    VariantRecorder.Text text = read(reader.with(tokens), error, key.status());
    long messageShape = TextShape.of(text.message());
    long end = clock.getAsLong();
    synchronized (lock) {
      // Debt is limited too, or one pause of the JVM would stop the reading for minutes.
      long debt = Math.max(readableAt - end, -MAX_SAVED_NANOS) + READING_SHARE * (end - start);
      readableAt = end + Math.min(debt, MAX_DEBT_NANOS);
      group.count(isWarmUp, iteration);
      group.variants.add(text, isWarmUp);
      group.slowReads = end - start < SLOW_READ_NANOS ? 0 : group.slowReads + 1;
      group.wasShort = text.response().length() < ErrorReader.MAX_LENGTH;
      if (group.sampleShapes.size() < ErrorSamples.MAX_SAMPLES
          && group.sampleShapes.add(messageShape)) {
        group.newSamples.add(text.message());
      }
    }
  }

  /** The message of an HTTP error adds only the address, which may differ for each request. */
  private static VariantRecorder.Text read(ErrorReader masking, Throwable error, int status) {
    String message = masking.message(error);
    String response = masking.wholeResponse(error);
    boolean isHttpError = status >= 400 && status < 600 && !response.isEmpty();
    return new VariantRecorder.Text(
        TextShape.of(isHttpError ? response : message + "\n" + response),
        message,
        TextClipper.text(response, ErrorReader.MAX_LENGTH));
  }

  /** Takes the errors before a second of the run. */
  List<MetricsSnapshot.Failures> cut(int to) {
    List<MetricsSnapshot.Failures> failures = new ArrayList<>();
    synchronized (lock) {
      groups.values().forEach(group -> group.cut(to, failures));
      others.cut(to, failures);
      readsSinceCut = 0;
      errorsOfLastCut = errorsSinceCut;
      errorsSinceCut = 0;
    }
    return failures;
  }
}
