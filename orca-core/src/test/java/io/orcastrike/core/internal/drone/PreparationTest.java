package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.iterations;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.internal.Sha256;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.protocol.EncodedOverrides;
import io.orcastrike.core.internal.protocol.InvitationBuilder;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PreparationTest {
  private static final byte[] INVALID_ROWS = "not JSON".getBytes(UTF_8);

  private final ClassPathLoader allowing = new ClassPathLoader(Shop::new);

  private static final class Shop implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("shop").load("load", iterations(1)).scenario("one", _ -> {}).build();
    }
  }

  @Test
  void parsesRowsOnlyForAnAllowedTest() {
    TestLoader refusing =
        _ -> {
          throw new TestNotFoundException("not allowed");
        };

    assertThatThrownBy(() -> prepare(refusing, INVALID_ROWS)).hasMessage("not allowed");
    assertThatThrownBy(() -> prepare(allowing, INVALID_ROWS))
        .hasMessageContaining("the rows from setUp, line 1");
  }

  @Test
  void rejectsRowsThatDoNotMatchTheirDigest() {
    assertThatThrownBy(() -> prepare(allowing, "{}".getBytes(UTF_8)))
        .hasMessage("the rows from setUp do not match their SHA-256");
  }

  private void prepare(TestLoader loader, byte[] delivered) throws Exception {
    String digest = Sha256.hex(INVALID_ROWS);
    Message.Invitation invitation =
        InvitationBuilder.builder()
            .test(allowing.name())
            .rowsDigest(digest)
            .attachments(List.of(digest))
            .overrides(EncodedOverrides.of(new PlanOverrides(7, 1, Optional.empty())))
            .min(1)
            .max(1)
            .build();
    try (InProcessTransport transport = new InProcessTransport()) {
      Preparation preparation = new Preparation(settings(transport, loader), "run", invitation);
      preparation.deliver(Map.of(digest, delivered));
      preparation.result();
    }
  }

  private static DroneSettings settings(InProcessTransport transport, TestLoader loader) {
    return DroneFixture.settings(transport, "tests", loader, new FreezeProofClock()).build();
  }
}
