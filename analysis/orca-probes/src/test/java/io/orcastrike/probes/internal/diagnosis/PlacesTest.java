package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.HASH;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.LIST;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Profile.CodePlace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlacesTest {
  private final TargetModel target = slowInSecondHalf();

  private List<CodePlace> places() {
    return target.diagnosis(true).profiles().getFirst().places();
  }

  @Test
  void showsRequestsHoldersAndPoolsFromOneSlowDump() {
    var requests = Map.of(thread("Cart.add", Activity.POOL, RESERVE), 40, LIST, 1);
    var mailer = new ThreadDump.Pool("mailer", Map.of(JOB, 2), false);
    Map<Integer, ThreadDump> dumps =
        Map.of(
            3, TargetModel.dump(Map.of(LIST, 1)),
            5, TargetModel.dump(Map.of(HASH, 1)),
            20,
                new ThreadDump(
                    requests, false, false, TargetModel.dump(requests).users(), List.of(mailer)));
    target.dumps(dumps::get);

    Optional<String> none = Optional.empty();
    assertThat(places())
        .containsExactly(
            new CodePlace(
                "Cart.add (line 88)",
                none,
                "waiting for a database connection",
                none,
                Optional.of("Billing.reserve (line 88)"),
                40,
                0),
            new CodePlace("Job.run (line 88)", Optional.of("mailer"), "sleeping", none, none, 2, 0),
            new CodePlace(
                "Orders.list (line 88)", none, "waiting for the network", none, none, 1, 0.5));
  }

  @Test
  void keepsTheFiveFullestHoweverSmallTheirShare() {
    Map<SampledThread, Integer> threads = new HashMap<>();
    for (int count : List.of(1, 2, 3, 4, 5, 500)) {
      threads.put(thread("Shop.m" + count, Activity.RUNNING, null), count);
    }
    target.threads(whenSlow(threads));

    assertThat(places())
        .extracting(place -> Math.round(place.slowThreads()))
        .containsExactly(500L, 5L, 4L, 3L, 2L);
  }

  @Test
  void namesInnermostLibraryMethodThatMostThreadsShare() {
    target.threads(
        whenSlow(
            Map.of(
                hashing("Encoder.matches", "BCrypt.key", "BCrypt.encipher"),
                90,
                hashing("Encoder.matches", "BCrypt.key"),
                70,
                hashing("Encoder.matches"),
                40)));

    assertThat(places().getFirst().libraryMethod()).contains("BCrypt.key");
    assertThat(DumpExamples.texts(target))
        .containsExactly(
            "200 threads were using the CPU in Encoder.matches (down to BCrypt.key), called from"
                + " Passwords.hash (line 88)");
  }

  private static SampledThread hashing(String... methods) {
    return new SampledThread(
        List.of(),
        HASH.site(),
        List.of(methods),
        HASH.activity(),
        HASH.description(),
        "",
        HASH.peer(),
        null);
  }

  @Test
  void namesNoHolderOnTheSameLine() {
    target.threads(whenSlow(Map.of(thread("Billing.reserve", Activity.LOCK, RESERVE), 40)));

    assertThat(places().getFirst().holder()).isEmpty();
  }

  @Test
  void namesManyRunningThreadsFromTheOnlyDumpWithWarning() {
    target.dumps(second -> second == 20 ? TargetModel.dump(Map.of(HASH, 200)) : null);

    assertThat(DumpExamples.methods(target)).containsExactly("Passwords.hash");
    assertThat(target.diagnosis(true).warnings()).singleElement().asString().contains("too few");
  }

  @Test
  void hasNoneInRunThatWasNotSlow() {
    var fast = new TargetModel(_ -> 0.01).threads(_ -> Map.of(LIST, 1));

    assertThat(fast.diagnosis(false).profiles().getFirst().places()).isEmpty();
  }

  @Test
  void namesHolderOnAnotherLineOfTheSameMethod() {
    Site site = new Site("Billing.reserve", "Billing.reserve (line 90)");
    var holder =
        new SampledThread(
            List.of(), site, List.of(), Activity.RUNNING, "running", "", Optional.empty(), null);
    target.threads(whenSlow(Map.of(thread("Billing.reserve", Activity.LOCK, holder), 40)));

    assertThat(places().getFirst().holder()).contains(site.label());
  }

  @Test
  void doesNotNameThreadsThatRanInOnlyTwoOfFourDumps() {
    target.dumps(
        s -> s < 20 || s > 23 ? null : TargetModel.dump(s < 22 ? Map.of(HASH, 400) : Map.of()));

    assertThat(DumpExamples.methods(target)).isEmpty();
  }

  @Test
  void saysWhyNoDumpFollowedTheOneBeforeTheLoad() {
    target.dumpsFromBeforeLoad(s -> s < 0 ? TargetModel.dump(Map.of()) : null);

    assertThat(target.diagnosis(true).warnings())
        .singleElement()
        .asString()
        .contains("0 thread dumps", "pauses the JVM");
  }

  @Test
  void leavesOutThreadsThatWaitedThereBeforeTheLoadUnlessTheyMultiply() {
    var pollers = List.of(new ThreadDump.Pool("pollers", Map.of(JOB, 3), false));
    target.dumpsFromBeforeLoad(
        s ->
            new ThreadDump(
                Map.of(LIST, 50, RESERVE, s < 15 ? 1 : 2), false, false, Map.of(), pollers));

    assertThat(places()).extracting(CodePlace::label).containsExactly("Billing.reserve (line 88)");
  }

  @Test
  void namesTheClassBehindTheFacadeOfALibrary() {
    target.threads(
        whenSlow(
            Map.of(
                hashing(
                    "SecretKeyFactory.generateSecret",
                    "PBKDF2Core.engineGenerateSecret",
                    "Mac.doFinal",
                    "DigestBase.engineReset"),
                200)));

    assertThat(DumpExamples.texts(target).getFirst())
        .contains("SecretKeyFactory.generateSecret (through PBKDF2Core to DigestBase.engineReset)");
  }
}
