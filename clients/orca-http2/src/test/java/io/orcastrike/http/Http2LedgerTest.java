package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.http.FrameServer.Peer;
import io.orcastrike.http.FrameServer.Request;
import io.orcastrike.http.FrameServer.Script;
import io.orcastrike.result.LedgerResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A resent request excuses a duplicate only if the server may have processed it before. */
@Timeout(30)
class Http2LedgerTest {
  private static final Ledger ORDERS = Ledger.named("orders");

  private final List<String> stored = new CopyOnWriteArrayList<>();

  @Test
  void reportsDuplicateAfterRefusedStream() throws Exception {
    LedgerResult orders =
        putTwoOrders(
            peer -> {
              store(peer, 1);
              peer.reset(peer.request().stream(), FrameServer.REFUSED_STREAM);
              store(peer, 2);
            });

    assertThat(orders.duplicated().orElseThrow().ids()).containsExactly(stored.getLast());
  }

  @Test
  void reportsDuplicateAfterGoAway() throws Exception {
    LedgerResult orders =
        putTwoOrders(
            peer -> {
              if (peer.number == 0) {
                int first = store(peer, 1);
                peer.request();
                peer.goAway(first);
              } else {
                store(peer, 2);
              }
            });

    assertThat(orders.duplicated().orElseThrow().ids()).containsExactly(stored.getLast());
  }

  @Test
  void allowsDuplicateAfterReusedConnectionClosed() throws Exception {
    LedgerResult orders =
        putTwoOrders(
            peer -> {
              store(peer, 1);
              if (peer.number == 0) {
                stored.add(peer.request().body());
                peer.socket.close();
              }
            });

    assertThat(stored).hasSize(3);
    assertThat(orders.duplicated().orElseThrow().count()).isZero();
    assertThat(orders.resent().orElseThrow()).isEqualTo(1);
  }

  /** Stores the next request's body, answers it, and returns its stream. */
  private int store(Peer peer, int copies) throws IOException {
    Request request = peer.request();
    for (int i = 0; i < copies; i++) {
      stored.add(request.body());
    }
    peer.answer(request.stream(), "stored");
    return request.stream();
  }

  private LedgerResult putTwoOrders(Script script) throws Exception {
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      Plan plan =
          Plan.named("shop")
              .load("buyers", iterations(2).users(1))
              .scenario(
                  "buy", it -> it.write(ORDERS, id -> http.user(it).request().json(id).put("/")))
              .verify(ORDERS, Duration.ZERO, (_, found) -> stored.forEach(found))
              .build();
      return Orca.test(() -> _ -> plan)
          .jvmWarmUp(JvmWarmUp.NONE)
          .maxLag(Duration.ofHours(1))
          .clock(new FreezeProofClock())
          .start()
          .await()
          .ledgers()
          .getFirst();
    }
  }
}
