package io.orcastrike.benchmarks.costs.app;

import java.util.List;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;

interface Products extends JpaRepository<Product, Integer> {
  List<Product> findByCategory(int category);

  @EntityGraph(attributePaths = "tags")
  List<Product> findWithTagsByCategory(int category);
}
