package io.orcastrike.core.internal.probe;

import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.StatementResultData;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Analysis.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The analyses of one run, which are created when they are first needed.
 *
 * <p>Safe for use by many threads.
 */
public final class Analyses {
  private @Nullable List<Analysis> loaded;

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
        Result next = analysis.analyze(run);
        next.findings().forEach(each -> sum.findings().add(FindingData.copyOf(each)));
        sum.requestLocations().addAll(next.requestLocations());
        next.profiles().forEach(each -> sum.profiles().add(ProfileData.copyOf(each)));
        next.statements().forEach(each -> sum.statements().add(StatementResultData.copyOf(each)));
        sum.faults().addAll(next.faults());
      }
    } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
      // Only the type is shown, since the message may quote a secret.
      String text =
          "the diagnosis failed with %s, so findings may be missing"
              .formatted(e.getClass().getName());
      sum.faults().add(new Fault.Message(Notice.Kind.DIAGNOSIS, text));
    }
    return sum;
  }
}
