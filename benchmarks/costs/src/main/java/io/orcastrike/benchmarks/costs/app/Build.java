package io.orcastrike.benchmarks.costs.app;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Stands for a build of the store with one change, which {@code --change} chooses. */
@Component
class Build {
  private final Change change;

  Build(@Value("${change}") Change change) {
    this.change = change;
  }

  boolean has(Change wanted) {
    return change == wanted;
  }
}
