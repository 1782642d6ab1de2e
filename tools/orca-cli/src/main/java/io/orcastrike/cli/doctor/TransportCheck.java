package io.orcastrike.cli.doctor;

import io.orcastrike.core.internal.plugin.Endpoint;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.util.List;

/** Checks that a plug-in's transport connects. */
record TransportCheck(Endpoint<Transport> endpoint, PluginSettings settings) implements Check {

  @Override
  public List<CheckOutcome> run() throws InterruptedException {
    try {
      endpoint.open(settings).close();
      return List.of(CheckOutcome.ok("transport", "connected to " + endpoint));
    } catch (IOException | IllegalArgumentException e) {
      return List.of(
          CheckOutcome.trouble(
              "transport",
              endpoint + ": " + e.getMessage(),
              "check the address and the credentials, and that the server is running"));
    }
  }
}
