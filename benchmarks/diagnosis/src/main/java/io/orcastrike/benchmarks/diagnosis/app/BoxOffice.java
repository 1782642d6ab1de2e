package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Partner;
import io.orcastrike.benchmarks.diagnosis.faults.Postgres;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sells tickets. Its requests pass through six business methods, any of which can be faulty. */
@SpringBootApplication
@Import({Faults.class, Partner.class})
@RestController
public class BoxOffice {
  private final Catalog catalog;
  private final Billing billing;
  private final Tickets tickets;
  private final Mailer mailer;
  private final Reports reports;

  record Offer(String event, int price, int seat) {}

  record Ticket(int price, int seat, String code) {}

  BoxOffice(Catalog catalog, Billing billing, Tickets tickets, Mailer mailer, Reports reports) {
    this.catalog = catalog;
    this.billing = billing;
    this.tickets = tickets;
    this.mailer = mailer;
    this.reports = reports;
  }

  /** Starts the application, and a database unless {@code -Dspring.datasource.url} names one. */
  public static void main(String[] arguments) throws IOException {
    if (System.getProperty("spring.datasource.url") == null) {
      Postgres postgres = Postgres.start();
      System.setProperty("spring.datasource.url", postgres.createDatabase());
    }
    SpringApplication.run(BoxOffice.class, arguments);
  }

  @Bean
  static ThreadPoolTaskExecutor mail() {
    var pool = new ThreadPoolTaskExecutor();
    pool.setCorePoolSize(Faults.MAIL_THREADS);
    pool.setMaxPoolSize(Faults.MAIL_THREADS);
    pool.setQueueCapacity(10_000);
    return pool;
  }

  @GetMapping("/events/{id}")
  Offer browse(@PathVariable("id") int id) {
    return new Offer(catalog.describe(id), catalog.price(id), tickets.findSeat(id));
  }

  @PostMapping("/events/{id}/tickets")
  CompletableFuture<Ticket> buy(@PathVariable("id") int id) {
    int price = catalog.price(id);
    int seat = tickets.findSeat(id);
    int reservation = billing.reserve(id, price);
    billing.charge(price);
    return mailer.deliver(new Ticket(price, seat, tickets.issue(reservation)));
  }

  @GetMapping("/sales.csv")
  String export() {
    return reports.sales();
  }
}
