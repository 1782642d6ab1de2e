package io.orcastrike.spring;

import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ForwardingSink;
import io.orcastrike.spi.OutcomeSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * The application's sinks. A run closes its sinks, which suits a prototype bean. A singleton serves
 * all runs, and is left for Spring to close.
 *
 * <p>Safe for use by many threads.
 */
final class SinkBeans implements SmartInitializingSingleton {
  private final ListableBeanFactory beans;

  SinkBeans(ListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Reports a sink of the wrong scope at startup, rather than at the first run. */
  @Override
  public void afterSingletonsInstantiated() {
    singletons();
  }

  /** Returns the sinks for a new run, which the caller must close. */
  List<ResultSink> forRun() {
    Collection<ResultSink> singletons = singletons();
    return beans
        .getBeanProvider(ResultSink.class)
        .orderedStream()
        .map(sink -> singletons.contains(sink) ? shared(sink) : sink)
        .toList();
  }

  private static ResultSink shared(ResultSink sink) {
    return sink instanceof OutcomeSink outcome ? new SharedOutcome(outcome) : new Shared(sink);
  }

  private Collection<ResultSink> singletons() {
    Map<String, ResultSink> singletons =
        BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, ResultSink.class, false, true);
    singletons.forEach(SinkBeans::requireShareable);
    return singletons.values();
  }

  private static void requireShareable(String bean, ResultSink sink) {
    if (sink.keepsRunState()) {
      throw new IllegalStateException(
          "bean \"%s\" is a singleton, but a %s serves one run; annotate it with @Scope(\"prototype\")"
              .formatted(bean, sink.getClass().getSimpleName()));
    }
  }

  /** Passes on the events of a run, but not {@code close}. */
  private static class Shared extends ForwardingSink {
    Shared(ResultSink sink) {
      super(sink);
    }

    @Override
    public void close() {}
  }

  /** Does not ask whether the result is saved, since the answer might be about another run. */
  private static final class SharedOutcome extends Shared implements OutcomeSink {
    private final OutcomeSink sink;

    SharedOutcome(OutcomeSink sink) {
      super(sink);
      this.sink = sink;
    }

    @Override
    public void ended(RunReport report) throws IOException {
      sink.ended(report);
    }

    @Override
    public void ending(RunReport report, Deliveries soFar) throws IOException {
      sink.ending(report, soFar);
    }

    @Override
    public void ended(RunReport report, Deliveries deliveries) throws IOException {
      sink.ended(report, deliveries);
    }
  }
}
