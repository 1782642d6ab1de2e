package io.orcastrike.report.capacity;

import io.orcastrike.api.Experimental;

/** The unit of the load that a capacity search varies. */
@Experimental
public enum LoadUnit {
  /** Arrivals per second, if the plan has an arrival rate. */
  ARRIVALS_PER_SECOND,
  /** A whole number of users, otherwise. */
  USERS
}
