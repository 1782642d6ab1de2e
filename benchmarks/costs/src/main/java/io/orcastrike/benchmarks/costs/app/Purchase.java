package io.orcastrike.benchmarks.costs.app;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;

@Entity
class Purchase {
  @Id int id;
  int customer;
  int quantity;

  @ManyToOne(fetch = FetchType.LAZY)
  @SuppressWarnings("NullAway.Init") // set by Hibernate
  Product product;
}
