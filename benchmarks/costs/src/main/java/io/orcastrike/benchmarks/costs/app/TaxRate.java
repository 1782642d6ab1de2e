package io.orcastrike.benchmarks.costs.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class TaxRate {
  @Id int region;
  int percent;
}
