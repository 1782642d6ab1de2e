package io.orcastrike.benchmarks.costs.app;

import static java.util.stream.Collectors.toMap;

import java.util.Map;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** The tax rates of all regions, cached. */
@Service
class Taxes {
  private final TaxRates rates;

  Taxes(TaxRates rates) {
    this.rates = rates;
  }

  @Cacheable(cacheNames = "taxes", sync = true)
  public Map<Integer, Integer> percents() {
    return rates.findAll().stream().collect(toMap(rate -> rate.region, rate -> rate.percent));
  }

  /** Loses the cache, since a call on {@code this} bypasses Spring's proxy. */
  public int percentIn(int region) {
    return percents().getOrDefault(region, 0);
  }
}
