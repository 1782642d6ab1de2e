package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.app.BoxOffice.Ticket;
import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import java.util.concurrent.CompletableFuture;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.stereotype.Service;

/** Mails tickets on a pool of Spring's, which Actuator measures. */
@Service
record Mailer(ThreadPoolTaskExecutor mail, Faults faults) {
  CompletableFuture<Ticket> deliver(Ticket ticket) {
    return mail.submitCompletable(() -> send(ticket));
  }

  private Ticket send(Ticket ticket) {
    faults.pass(Site.SEND);
    return ticket;
  }
}
