package io.orcastrike.benchmarks.diagnosis.app;

import java.util.Arrays;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Component;

/** The decoy: a background thread that is always busy, and for which no request waits. */
@Component
@ConditionalOnBooleanProperty("decoy")
final class SearchIndexer implements CommandLineRunner {
  @Override
  public void run(String... arguments) {
    Thread.ofPlatform().name("search-indexer").daemon().start(SearchIndexer::index);
  }

  private static void index() {
    double[] scores = new double[10_000];
    Arrays.fill(scores, 1);
    while (true) {
      score(scores);
    }
  }

  private static void score(double[] scores) {
    for (int i = 1; i < scores.length; i++) {
      scores[i] = 0.15 + 0.85 * scores[i - 1] / (1 + scores[i]);
    }
  }
}
