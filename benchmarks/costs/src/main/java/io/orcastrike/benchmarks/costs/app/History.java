package io.orcastrike.benchmarks.costs.app;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** What a customer has bought. */
@Service
class History {
  private static final Logger LOG = LoggerFactory.getLogger(History.class);

  private final Build build;
  private final Purchases purchases;
  private final Prices prices;

  record Page(int count, List<Line> lines) {}

  record Line(String product, int category, int quantity, String total) {}

  History(Build build, Purchases purchases, Prices prices) {
    this.build = build;
    this.purchases = purchases;
    this.prices = prices;
  }

  @Transactional(readOnly = true)
  public Page page(int customer) {
    List<Purchase> found = build.has(Change.RENAMED_METHOD) ? fetch(customer) : load(customer);
    int count =
        build.has(Change.FEWER_QUERIES) ? found.size() : purchases.countByCustomer(customer);
    return new Page(count, found.stream().map(this::line).toList());
  }

  private List<Purchase> load(int customer) {
    return build.has(Change.N_PLUS_ONE)
        ? purchases.findByCustomer(customer)
        : purchases.findWithProductByCustomer(customer);
  }

  /** {@link #load} under another name. */
  private List<Purchase> fetch(int customer) {
    return purchases.findWithProductByCustomer(customer);
  }

  private Line line(Purchase purchase) {
    Product product = purchase.product;
    String total = prices.format(purchase.quantity * product.cents());
    Line line = new Line(product.name(), product.category(), purchase.quantity, total);
    if (build.has(Change.DEBUG_LOGGING)) {
      LOG.debug(
          "purchase {} of customer {}: {}, {}",
          purchase.id,
          purchase.customer,
          line,
          product.details());
    }
    return line;
  }
}
