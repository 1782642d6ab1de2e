package io.orcastrike.benchmarks.costs.app;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.Set;

@Entity
class Product {
  @Id private int id;
  private int category;
  private String name = "";
  private int cents;
  private String details = "";
  @ElementCollection private Set<String> tags = Set.of();

  int id() {
    return id;
  }

  int category() {
    return category;
  }

  String name() {
    return name;
  }

  int cents() {
    return cents;
  }

  String details() {
    return details;
  }

  Set<String> tags() {
    return tags;
  }
}
