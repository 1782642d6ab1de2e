package io.orcastrike.samples.diagnosis.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.samples.diagnosis.faults.Faults;
import io.orcastrike.samples.diagnosis.faults.Site;
import java.util.Random;
import java.util.UUID;
import org.springframework.stereotype.Service;

/** Seats, and the codes that admit to them. */
@Service
record Tickets(Faults faults) {
  int findSeat(int event) {
    faults.pass(Site.FIND_SEAT);
    return new Random(event).ints(2000, 1, 50_000).min().orElseThrow();
  }

  String issue(int reservation) {
    faults.pass(Site.ISSUE);
    return UUID.nameUUIDFromBytes(("ticket " + reservation).getBytes(UTF_8)).toString();
  }
}
