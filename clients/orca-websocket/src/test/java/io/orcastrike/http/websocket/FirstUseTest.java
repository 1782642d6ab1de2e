package io.orcastrike.http.websocket;

import example.FirstClient;
import io.orcastrike.http.FirstUse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machine")
class FirstUseTest {
  @Test
  void leavesNoLoader() throws Exception {
    FirstUse.assertLeavesNoLoader(FirstClient.class, "");
  }
}
