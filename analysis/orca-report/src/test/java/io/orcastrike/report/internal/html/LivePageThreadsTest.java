package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.LivePage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A live page that is never closed does not keep the JVM alive. */
@Timeout(60)
class LivePageThreadsTest {

  @Test
  void usesOnlyDaemonThreads() throws Exception {
    assertThat(Thread.currentThread().isDaemon()).as("who opens it").isFalse();
    LivePage page = LivePage.open(0);
    try {
      List<Thread> servers =
          Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> thread.getName().startsWith("HTTP-Dispatcher"))
              .toList();
      assertThat(servers).isNotEmpty().allMatch(Thread::isDaemon);
    } finally {
      page.close();
    }
  }
}
