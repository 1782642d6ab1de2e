package io.orcastrike.spring;

import io.orcastrike.spi.ForwardingSink;
import io.orcastrike.spi.ResultSink;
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
record SinkBeans(ListableBeanFactory beans) implements SmartInitializingSingleton {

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
        .map(sink -> singletons.contains(sink) ? new Shared(sink) : sink)
        .toList();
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
  private static final class Shared extends ForwardingSink {
    Shared(ResultSink sink) {
      super(sink);
    }

    @Override
    public void close() {}
  }
}
