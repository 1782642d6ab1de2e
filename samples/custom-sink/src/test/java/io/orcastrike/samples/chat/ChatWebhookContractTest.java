package io.orcastrike.samples.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.ResultSinkContract;
import io.orcastrike.testkit.SampleReports;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every sink keeps. */
class ChatWebhookContractTest extends ResultSinkContract {
  private Chat chat;

  @BeforeEach
  void open() throws Exception {
    chat = new Chat(200);
  }

  @AfterEach
  void close() {
    chat.close();
  }

  @Override
  protected ResultSink sink() {
    return new ChatWebhook(chat.webhook());
  }

  @Override
  protected ResultSink brokenSink() throws Exception {
    URI nobody;
    try (Chat gone = new Chat(200)) {
      nobody = gone.webhook();
    }
    return new ChatWebhook(nobody);
  }

  @Override
  protected void assertReported(RunReport report) {
    assertThat(chat.texts().getLast())
        .contains(report.verdict().name().replace('_', ' '), report.info().runId())
        .hasSizeLessThan(3_000);
  }

  @Test
  void keepsTheUrlOutOfItsErrors() throws Exception {
    try (Chat gone = new Chat(410);
        ResultSink sink = new ChatWebhook(gone.webhook())) {
      assertThatIOException()
          .isThrownBy(() -> sink.concluded(SampleReports.passed().outcome(Deliveries.NONE)))
          .withMessageContainingAll("127.0.0.1", "410")
          .withMessageNotContaining("secret");
    }
  }
}
