package io.orcastrike.testkit;

import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.spi.Transport;

/** Both sides of a test share one instance, since the transport itself is the bus. */
class InProcessTransportTest extends TransportContract {
  private final InProcessTransport bus = new InProcessTransport();

  @Override
  protected Transport connect() {
    return bus;
  }
}
