package io.orcastrike.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MailboxTest {
  private final Mailbox mailbox = new Mailbox();

  @Test
  void dropsOldestWhenCountLimitIsExceeded() throws Exception {
    for (int i = 0; i < Mailbox.MAX_WAITING + 3; i++) {
      mailbox.put(new byte[] {(byte) i});
    }

    assertThat(mailbox.next(Duration.ZERO)).hasValue(new byte[] {3});
    assertThat(left()).isEqualTo(Mailbox.MAX_WAITING - 1);
  }

  @Test
  void dropsOldestWhenSizeLimitIsExceeded() throws Exception {
    byte[] large = new byte[256 * 1024];
    int max = Mailbox.MAX_WAITING_BYTES / large.length;
    mailbox.put(new byte[1]);
    for (int i = 0; i < max; i++) {
      mailbox.put(large);
    }

    assertThat(mailbox.next(Duration.ZERO)).hasValue(large);
    mailbox.put(large);
    assertThat(left()).isEqualTo(max);
  }

  @Test
  void isEmptyAfterClose() throws Exception {
    mailbox.put(new byte[1]);
    mailbox.close();
    mailbox.put(new byte[1]);

    assertThat(mailbox.next(Duration.ofMinutes(1))).isEmpty();
  }

  private int left() throws InterruptedException {
    int left = 0;
    while (mailbox.next(Duration.ZERO).isPresent()) {
      left++;
    }
    return left;
  }
}
