package io.orcastrike.benchmarks.costs.app;

import org.springframework.data.jpa.repository.JpaRepository;

interface TaxRates extends JpaRepository<TaxRate, Integer> {}
