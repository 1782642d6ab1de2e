package example;

import io.orcastrike.http.FirstUse;
import io.orcastrike.http.websocket.WebSockets;
import io.orcastrike.testkit.FakeDrone;

/** Opens and closes a WebSocket client. */
public final class FirstClient implements FirstUse.Code {
  @Override
  public void run(String unused) {
    WebSockets.builder().open(new FakeDrone()).close();
  }
}
