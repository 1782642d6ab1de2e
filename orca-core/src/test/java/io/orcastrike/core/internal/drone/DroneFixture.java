package io.orcastrike.core.internal.drone;

import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.Transport;
import java.util.Optional;

/** The settings of a drone that a test creates itself. */
public final class DroneFixture {
  private DroneFixture() {}

  /** Returns the settings of a drone in this process, without secrets or limits. */
  public static DroneSettingsBuilder settings(
      Transport transport, String namespace, TestLoader loader, Clock clock) {
    return DroneSettingsBuilder.builder()
        .name("drone")
        .namespace(namespace)
        .transport(transport)
        .loader(loader)
        .clock(clock)
        .timing(ProtocolTiming.IN_PROCESS)
        .secrets(_ -> Optional.empty())
        .warmUp(new DroneWarmUp(clock, JvmWarmUp.CODE))
        .limits(DroneLimits.NONE);
  }
}
