package io.orcastrike.benchmarks.costs.app;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists products and purchases, and quotes prices. */
@SpringBootApplication
@EnableCaching
@RestController
public class Store {
  private final Build build;
  private final Catalog catalog;
  private final History history;
  private final Checkout checkout;

  Store(Build build, Catalog catalog, History history, Checkout checkout) {
    this.build = build;
    this.catalog = catalog;
    this.history = history;
    this.checkout = checkout;
  }

  /** Starts the application; {@code --carrier} must give the URL of the downstream service. */
  public static void main(String[] arguments) {
    SpringApplication.run(Store.class, arguments);
  }

  @GetMapping("/categories/{category}")
  List<Catalog.Item> browse(@PathVariable("category") int category) {
    return build.has(Change.NEW_CACHE) ? catalog.cachedPage(category) : catalog.page(category);
  }

  @GetMapping("/customers/{customer}/purchases")
  History.Page purchases(@PathVariable("customer") int customer) {
    return history.page(customer);
  }

  @GetMapping("/customers/{customer}/quotes/{product}")
  Checkout.Quote quote(
      @PathVariable("customer") int customer, @PathVariable("product") int product) {
    return checkout.quote(customer, product);
  }
}
