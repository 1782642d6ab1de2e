package io.orcastrike.faults;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import java.time.Duration;

/**
 * A column of the table: a real server of one protocol, and Orca's client for it. Used for one run.
 */
interface Column {
  /** Starts the server on loopback, and returns its port. */
  int start(Service service) throws Exception;

  /** Opens the client. */
  void prepare(DroneContext drone, int port, Duration timeout);

  /** Makes a request as a step of that name, after a login if the user needs one. */
  void call(Iteration it, String request) throws Exception;

  /** Makes the user log in again before its next request. */
  void forgetLogin(Iteration it);

  /** Stops the server. */
  void stop() throws Exception;
}
