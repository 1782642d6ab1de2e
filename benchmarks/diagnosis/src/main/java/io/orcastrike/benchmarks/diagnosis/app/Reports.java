package io.orcastrike.benchmarks.diagnosis.app;

import io.orcastrike.benchmarks.diagnosis.faults.Partner;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** Slow by design, and never at fault. */
@Service
record Reports(Partner warehouse) {
  String sales() {
    warehouse.call("sales", Duration.ofMillis(1200));
    return "event,tickets\n";
  }
}
