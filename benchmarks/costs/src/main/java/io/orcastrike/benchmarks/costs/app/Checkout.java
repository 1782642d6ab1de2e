package io.orcastrike.benchmarks.costs.app;

import java.util.List;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Quotes the price of a product with tax and shipping. */
@Service
class Checkout {
  private final Build build;
  private final Products products;
  private final Purchases purchases;
  private final Taxes taxes;
  private final Shipping shipping;

  record Quote(String product, List<String> tags, int cents, long signature) {}

  Checkout(Build build, Products products, Purchases purchases, Taxes taxes, Shipping shipping) {
    this.build = build;
    this.products = products;
    this.purchases = purchases;
    this.taxes = taxes;
    this.shipping = shipping;
  }

  @Transactional(readOnly = true)
  public Quote quote(int customer, int productId) {
    Product product = products.findById(productId).orElseThrow();
    if (build.has(Change.NEEDLESS_QUERY)) {
      purchases.findWithProductByCustomer(customer);
    }
    int region = customer; // each customer lives in another
    int percent =
        build.has(Change.LOST_CACHE)
            ? taxes.percentIn(region)
            : taxes.percents().getOrDefault(region, 0);
    int cents = product.cents() * (100 + percent) / 100 + shipping.cents(region);
    return new Quote(product.name(), List.copyOf(product.tags()), cents, signature(cents));
  }

  /** Stands for key stretching, with rounds of Marsaglia's xorshift. It allocates nothing. */
  private long signature(int cents) {
    int rounds = build.has(Change.COMPUTATION) ? 10_000_000 : 100;
    long state = cents;
    for (int i = 0; i < rounds; i++) {
      state ^= state << 13;
      state ^= state >>> 7;
      state ^= state << 17;
    }
    return state;
  }
}
