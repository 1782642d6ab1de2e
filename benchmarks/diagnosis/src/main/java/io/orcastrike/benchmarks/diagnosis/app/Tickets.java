package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import java.util.Random;
import org.springframework.stereotype.Service;

/** Seats, and the codes that admit to them. */
@Service
record Tickets(Printer printer, Faults faults) {
  int findSeat(int event) {
    faults.pass(Site.FIND_SEAT);
    return new Random(event).ints(2000, 1, 50_000).min().orElseThrow();
  }

  String issue(int reservation) {
    faults.pass(Site.ISSUE);
    return printer.print(reservation).join();
  }
}
