package io.orcastrike.benchmarks.costs.app;

import java.util.List;

/** What a pull request changed. A regression has the methods in which it is planted. */
public enum Change {
  NONE,
  RENAMED_METHOD,
  FEWER_QUERIES,
  NEW_CACHE,
  NEEDLESS_QUERY("Checkout.quote"),
  N_PLUS_ONE("History.load", "History.line"),
  EAGER_FETCHING("Catalog.page"),
  LARGER_RESPONSE("Catalog.item", "Catalog.details"),
  PATTERN_PER_CALL("Catalog.slug"),
  DEBUG_LOGGING("History.line"),
  LOST_CACHE("Taxes.percentIn", "Taxes.percents"),
  EXTRA_CALL("Shipping.cents", "Shipping.ask"),
  COMPUTATION("Checkout.signature"),
  EXCEPTIONS("Catalog.model"),
  MAPPER_PER_CALL("Shipping.parse"),
  FORMAT_PER_CALL("Prices.format");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> methods;

  Change(String... methods) {
    this.methods = List.of(methods);
  }

  /** Returns the methods that are to blame, as {@code Class.method}; empty if it is harmless. */
  public List<String> methods() {
    return methods;
  }

  /** Tells whether the change makes an iteration more expensive. */
  public boolean isRegression() {
    return !methods.isEmpty();
  }
}
