package io.orcastrike.benchmarks.diagnosis.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.stereotype.Service;

/** Renders tickets on one thread, as for a library that is not thread-safe. It has no metrics. */
@Service
final class Printer implements AutoCloseable {
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Faults faults;

  Printer(Faults faults) {
    this.faults = faults;
  }

  CompletableFuture<String> print(int reservation) {
    return CompletableFuture.supplyAsync(() -> render(reservation), thread);
  }

  private String render(int reservation) {
    faults.pass(Site.RENDER);
    return UUID.nameUUIDFromBytes(("ticket " + reservation).getBytes(UTF_8)).toString();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
