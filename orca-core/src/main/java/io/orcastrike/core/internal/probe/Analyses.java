package io.orcastrike.core.internal.probe;

import io.orcastrike.result.Fault;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.StatementResultData;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Analysis.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The analyses of one run, which are created when they are first needed.
 *
 * <p>Safe for use by many threads.
 */
public final class Analyses {
  private @Nullable List<Analysis> loaded;

  Analyses() {}

  Analyses(List<Analysis> given) {
    loaded = given;
  }

  private synchronized List<Analysis> all() {
    if (loaded == null) {
      loaded =
          ServiceLoader.load(Analysis.class, Analysis.class.getClassLoader()).stream()
              .map(ServiceLoader.Provider::get)
              .toList();
    }
    return loaded;
  }

  <A extends Analysis> A get(Class<A> type) {
    return all().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s is not listed in META-INF/services/%s; in a shaded jar, merge those files"
                        .formatted(type.getName(), Analysis.class.getName())));
  }

  /** Returns the results of all analyses together, as records that a result file can hold. */
  public Result analyze(Analysis.Run run) {
    Result sum =
        new Result(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    try {
      for (Analysis analysis : run.series().isEmpty() ? List.<Analysis>of() : all()) {
        add(analysis, run, sum);
      }
    } catch (ServiceConfigurationError e) {
      sum.faults().add(failed(e));
    }
    return sum;
  }

  private static void add(Analysis analysis, Analysis.Run run, Result sum) {
    try {
      Result next = analysis.analyze(run);
      next.findings().forEach(each -> sum.findings().add(FindingData.copyOf(each)));
      sum.requestLocations().addAll(next.requestLocations());
      next.profiles().forEach(each -> sum.profiles().add(ProfileData.copyOf(each)));
      next.statements().forEach(each -> sum.statements().add(StatementResultData.copyOf(each)));
      sum.faults().addAll(next.faults());
    } catch (RuntimeException | LinkageError e) {
      sum.faults().add(failed(e));
    }
  }

  /** Shows only the type and the place, since the message may quote a secret. */
  private static Fault failed(Throwable error) {
    String place = Stream.of(error.getStackTrace()).findFirst().map(at -> " at " + at).orElse("");
    return new Fault.Message(
        Fault.Topic.DIAGNOSIS,
        "the diagnosis failed with %s%s, so findings may be missing"
            .formatted(error.getClass().getName(), place));
  }
}
