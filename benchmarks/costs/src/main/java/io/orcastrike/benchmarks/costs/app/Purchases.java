package io.orcastrike.benchmarks.costs.app;

import java.util.List;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;

interface Purchases extends JpaRepository<Purchase, Integer> {
  List<Purchase> findByCustomer(int customer);

  @EntityGraph(attributePaths = "product")
  List<Purchase> findWithProductByCustomer(int customer);

  int countByCustomer(int customer);
}
