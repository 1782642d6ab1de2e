package io.orcastrike.connections;

import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/** The server's side of one conversation. */
abstract class Peer {
  /**
   * The server's record of the first thing that ended it: {@code finished} or {@code failed} by the
   * server, a {@code goodbye} of the client, or a client that is {@code gone} without one.
   */
  final CompletableFuture<String> record = new CompletableFuture<>();

  /** The ways in which a server ends a conversation. An event stream ends or is aborted. */
  enum Ending {
    NORMAL(true, 1000, Status.OK),
    ACCEPTED(true, 4000, Status.ABORTED),
    ERROR(false, 1011, Status.INTERNAL),
    NO_CODE(false, 1005, Status.UNKNOWN);

    final boolean isClean;
    final int closeCode;
    final Status status;

    Ending(boolean isClean, int closeCode, Status status) {
      this.isClean = isClean;
      this.closeCode = closeCode;
      this.status = status;
    }
  }

  abstract void send(String message);

  abstract void close(Ending ending);

  final void end(Ending ending) {
    record.complete(ending.isClean ? "finished" : "failed");
    close(ending);
  }
}
