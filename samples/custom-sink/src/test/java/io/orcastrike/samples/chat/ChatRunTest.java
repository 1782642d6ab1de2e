package io.orcastrike.samples.chat;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole run, and a chat that hears of it. */
@Timeout(60)
class ChatRunTest {

  private static Run start(Chat chat) throws Exception {
    return Orca.test(
            () ->
                _ ->
                    Plan.named("tiny")
                        .load("load", iterations(5).users(1))
                        .scenario("scenario", it -> it.step("step", () -> {}))
                        .build())
        .maxLag(Duration.ofSeconds(1)) // a machine that builds is busy
        .sink(new ChatWebhook(chat.webhook()))
        .start();
  }

  @Test
  void postsOneMessage() throws Exception {
    try (Chat chat = new Chat(200);
        Run run = start(chat)) {
      run.await();

      assertThat(chat.texts()).singleElement().asString().contains("tiny", "5 iterations");
      assertThat(run.deliveries().warnings()).isEmpty();
    }
  }

  @Test
  void webhookFailureDoesNotFailTheRun() throws Exception {
    try (Chat chat = new Chat(410);
        Run run = start(chat)) {
      RunReport report = run.await();

      assertThat(report).isComplete();
      assertThat(run.deliveries().failed()).isFalse();
    }
  }
}
