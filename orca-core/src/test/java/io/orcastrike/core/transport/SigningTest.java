package io.orcastrike.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningTest {
  private static final Duration SOON = Duration.ofMillis(1);
  private static final byte[] HELLO = "hello".getBytes(StandardCharsets.UTF_8);

  private final KeyPair leader = SigningKeys.generate();
  private final InProcessTransport bus = new InProcessTransport();
  private final Transport signing = new SigningTransport(bus, leader.getPrivate());
  private final Transport verifying = new VerifyingTransport(bus, List.of(leader.getPublic()));
  @TempDir Path folder;

  @AfterEach
  void close() {
    bus.close();
  }

  @Test
  void deliversMessagesSignedByTrustedLeader() throws Exception {
    Transport.Subscription drone = verifying.subscribe("announce");
    drone.add("drone");
    signing.publish("announce", HELLO);
    signing.publish("drone", new byte[0]);
    assertThat(drone.next(SOON)).hasValue(HELLO);
    assertThat(drone.next(SOON)).hasValue(new byte[0]);
  }

  @Test
  void leaderReceivesOwnAndDroneMessages() throws Exception {
    Transport.Subscription own = signing.subscribe("beat", "leader");
    signing.publish("beat", HELLO);
    verifying.publish("leader", HELLO);
    assertThat(own.next(SOON)).hasValue(HELLO);
    assertThat(own.next(SOON)).hasValue(HELLO);
  }

  @Test
  void rejectsUnsignedOrUntrustedMessages() throws Exception {
    Transport.Subscription drone = verifying.subscribe("announce");
    bus.publish("announce", HELLO);
    new SigningTransport(bus, SigningKeys.generate().getPrivate()).publish("announce", HELLO);
    for (int i = 0; i < 2; i++) {
      assertThat(drone.next(SOON)).isEmpty();
    }
    signing.publish("announce", HELLO);
    assertThat(drone.next(SOON)).hasValue(HELLO);
  }

  @Test
  void rejectsReplayOnAnotherChannel() throws Exception {
    Transport.Subscription overheard = bus.subscribe("drone:a");
    signing.publish("drone:a", HELLO);
    Transport.Subscription other = verifying.subscribe("drone:b");
    bus.publish("drone:b", overheard.next(SOON).orElseThrow());
    assertThat(other.next(SOON)).isEmpty();
  }

  @Test
  void leaderRejectsForgedOwnMessages() throws Exception {
    Transport.Subscription own = signing.subscribe("run:beat");
    Transport.Subscription overheard = bus.subscribe("run:drone");
    bus.publish("run:beat", HELLO);
    new SigningTransport(bus, SigningKeys.generate().getPrivate()).publish("run:beat", HELLO);
    signing.publish("run:drone", HELLO);
    bus.publish("run:beat", overheard.next(SOON).orElseThrow());
    for (int i = 0; i < 3; i++) {
      assertThat(own.next(SOON)).isEmpty();
    }
  }

  /** Once a line parted them, and a drone chose what stood behind it. */
  @Test
  void rejectsShiftedBoundaryBetweenChannelAndMessage() throws Exception {
    String text = "TEXT OF THE ATTACKER";
    Transport.Subscription overheard = bus.subscribe("drone:a\n" + text);
    signing.publish("drone:a\n" + text, HELLO);
    byte[] sealed = overheard.next(SOON).orElseThrow();
    int name = "orca-signed/2\n".length() + Integer.BYTES;
    int signature = name + "drone:a\n".length() + text.length();
    ByteBuffer forged = ByteBuffer.allocate(sealed.length);
    forged.put(sealed, 0, name).putInt(name - Integer.BYTES, "drone:a".length());
    forged.put("drone:a".getBytes(StandardCharsets.UTF_8)).put(sealed, signature, 64);
    forged.put((text + "\n").getBytes(StandardCharsets.UTF_8)).put(HELLO);
    Transport.Subscription drone = verifying.subscribe("drone:a");
    bus.publish("drone:a", forged.array());
    assertThat(drone.next(SOON)).isEmpty();
  }

  @Test
  void rejectsTamperedMessages() throws Exception {
    Transport.Subscription overheard = bus.subscribe("announce");
    signing.publish("announce", HELLO);
    byte[] sealed = overheard.next(SOON).orElseThrow();
    Transport.Subscription drone = verifying.subscribe("announce");
    for (int i = 0; i < sealed.length; i++) {
      byte[] changed = sealed.clone();
      changed[i] ^= 1;
      bus.publish("announce", changed);
      assertThat(drone.next(SOON)).as("byte %d", i).isEmpty();
      byte[] cut = java.util.Arrays.copyOf(sealed, i);
      bus.publish("announce", cut);
      assertThat(drone.next(SOON)).as("cut at %d", i).isEmpty();
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 200; i++) {
      byte[] noise = new byte[random.nextInt(200)];
      random.nextBytes(noise);
      bus.publish("announce", noise);
      assertThat(drone.next(SOON)).isEmpty();
    }
  }

  @Test
  void roundTripsKeyFiles() throws Exception {
    Path secret =
        Files.writeString(folder.resolve("leader.key"), SigningKeys.pem(leader.getPrivate()));
    Path open =
        Files.writeString(folder.resolve("leader.pub"), SigningKeys.pem(leader.getPublic()));
    assertThat(SigningKeys.readPrivate(secret)).isEqualTo(leader.getPrivate());
    assertThat(SigningKeys.readPublic(open)).isEqualTo(leader.getPublic());
  }

  @Test
  void reportsNameOfInvalidKeyFile() throws Exception {
    Path open =
        Files.writeString(folder.resolve("leader.pub"), SigningKeys.pem(leader.getPublic()));
    Path noise =
        Files.writeString(
            folder.resolve("noise"), "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----");
    assertThatThrownBy(() -> SigningKeys.readPrivate(open))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("PRIVATE KEY")
        .hasMessageContaining("leader.pub");
    assertThatThrownBy(() -> SigningKeys.readPublic(noise))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Ed25519")
        .hasMessageContaining("noise");
  }
}
