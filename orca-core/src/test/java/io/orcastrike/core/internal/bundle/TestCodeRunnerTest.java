package io.orcastrike.core.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class TestCodeRunnerTest {
  private final ClassLoader loader = new ClassLoader() {};

  @Test
  void callsWithTheLoaderOfTheTest() throws Exception {
    FutureTask<ClassLoader> call =
        TestCodeRunner.start("test", loader, () -> Thread.currentThread().getContextClassLoader());

    assertThat(call.get()).isSameAs(loader);
  }

  /** Repeated, since the thread often has ended by then. */
  @Test
  void releasesTheLoaderBeforeTheResultIsSeen() throws Exception {
    for (int i = 0; i < 500; i++) {
      Thread thread = TestCodeRunner.start("test", loader, Thread::currentThread).get();
      ClassLoader context = thread.getContextClassLoader();

      assertThat(context).isNotSameAs(loader);
    }
  }
}
