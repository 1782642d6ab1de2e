package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.call.LeakException;
import io.orcastrike.http.internal.session.Marks;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Responses that hold the marks of users. */
@Timeout(30)
class LeaksTest {
  private final Target target = new Target();
  private final FakeDrone drone = new FakeDrone();
  private final FakeIteration it = new FakeIteration(1);
  private final FakeIteration other = new FakeIteration(2);
  private final FakeIteration guest = new FakeIteration(3);
  private final HttpBuilder client =
      Protocol.to(target.url()).sharedConnections(1).requireNoLeaks();
  private final Http http = client.open(drone);
  private final HttpUser ann = http.user(it).actAs("ann");
  private final String bobs = http.user(other).actAs("bob").mark();

  LeaksTest() throws IOException {}

  @AfterEach
  void close() {
    it.close();
    other.close();
    guest.close();
    drone.close();
    target.close();
  }

  @Test
  void countsResponsesWithTheOwnMark() throws Exception {
    serve(200, ann.mark() + ann.mark());
    ann.get("/me");
    ann.get("/");
    assertThat(it.values("own marks seen")).containsOnlyOnce(1.0);
    assertThat(it.checks()).containsExactly("no leaks", "no leaks");
    assertThat(it.failedChecks()).isEmpty();
  }

  @Test
  void quotesNothingOfTheResponseWhateverItsStatus() {
    for (int status : new int[] {200, 500}) {
      serve(status, ann.mark() + " private " + bobs);
      assertThatThrownBy(() -> ann.get("/me"))
          .hasMessage(
              "required: no leaks, but account \"ann\" got the mark of account \"bob\" in the body"
                  + " (GET /me)")
          .isInstanceOfSatisfying(
              LeakException.class, leak -> assertThat(leak.responseText()).isEmpty());
    }
    assertThat(it.failedChecks()).hasSize(2);
  }

  @Test
  void findsAnUpperCaseMarkBetweenLettersInACompressedBody() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(("İm" + bobs.toUpperCase(Locale.ROOT) + "s").getBytes(UTF_8));
    }
    target.on(
        "/me", each -> Target.answer(each, 200, packed.toByteArray(), "Content-Encoding", "gzip"));
    assertThatThrownBy(() -> ann.get("/me")).hasMessageContaining("\"bob\" in the body");
  }

  @Test
  void searchesTheHeadersIfTheBodyCannotBeDecoded() {
    serve(200, "not gzip", "Content-Encoding", "gzip", "X-Name", bobs);

    assertThatThrownBy(() -> ann.get("/me")).hasMessageContaining("\"bob\" in the header");
  }

  @Test
  void failsForACompressedBodyThatCannotBeSearched() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bobs.getBytes(UTF_8));
    }
    byte[] garbled = packed.toByteArray();
    garbled[garbled.length - 6] ^= 1; // in the checksum
    target.on("/me", each -> Target.answer(each, 200, garbled, "Content-Encoding", "gzip"));

    assertThatThrownBy(() -> ann.get("/me")).hasMessageContaining("cannot decode gzip");
    assertThat(ann.request().withoutClientChecks().get("/me").status()).isEqualTo(200);
  }

  @Test
  void ignoresTruncatedMarksAndThoseOfGuestsInOtherRuns() throws Exception {
    StringBuilder body = new StringBuilder(new Marks("run-0").of(guest));
    for (int length = 1; length < 24; length++) {
      body.append(ann.mark(), 0, length).append("x".repeat(24));
      body.append(http.user(guest).mark(), 0, length).append("x".repeat(24));
    }
    serve(200, body + bobs.substring(0, 23));
    ann.get("/me");
    assertThat(it.failedChecks()).isEmpty();
    assertThat(it.values("own marks seen")).containsOnly(0.0);
  }

  @Test
  void findsTheMarkOfAnAccountFromAnotherRunWhoeverElseReceivesIt() throws Exception {
    serve(200, new Marks("run-0").of(other));
    http.user(other).get("/me");
    assertThatThrownBy(() -> ann.get("/me")).isInstanceOf(LeakException.class);
    assertThatThrownBy(() -> http.user(guest).get("/me")).isInstanceOf(LeakException.class);
  }

  @Test
  void findsTheMarkOfAGuestInAResponseToAnAccount() {
    serve(200, ann.mark() + http.user(guest).mark());
    assertThatThrownBy(() -> ann.get("/me")).isInstanceOf(LeakException.class);
  }

  @Test
  void namesTheHeaderOfARedirectEvenIfItLeadsNowhere() {
    for (String path : new String[] {"/", "/me"}) {
      serve(302, "", "Location", path + "?name=" + bobs);
      assertThatThrownBy(() -> ann.get("/me"))
          .message()
          .endsWithIgnoringCase("\"bob\" in the header Location (GET /me)");
    }
  }

  @Test
  void searchesOnlyTheHeadersIfTheBodyIsNotKept() throws Exception {
    serve(200, bobs);
    ann.request().discardBody().get("/me");
    ann.request().streaming(_ -> {}).get("/me");
    assertThat(it.failedChecks()).isEmpty();
    serve(200, "data: 1\n\n", "Content-Type", "text/event-stream", "X-Name", bobs);
    assertThatThrownBy(() -> ann.request().events("GET", "/me")).isInstanceOf(LeakException.class);
    assertThatThrownBy(() -> ann.request().discardBody().get("/me"))
        .isInstanceOf(LeakException.class);
  }

  @Test
  void findsAMarkWhereverItIsInAStreamedBody() {
    List<BodyReader> readers =
        List.of(
            InputStream::readAllBytes,
            body -> body.transferTo(OutputStream.nullOutputStream()),
            body -> {
              while (body.read() >= 0) {}
            });
    for (int before :
        IntStream.concat(IntStream.of(0, 50_000), IntStream.range(8_166, 8_195)).toArray()) {
      serve(200, ".".repeat(before) + bobs.toUpperCase(Locale.ROOT) + ".".repeat(before));
      for (BodyReader reader : readers) {
        assertThatThrownBy(() -> ann.request().streaming(reader).get("/me"))
            .hasMessageContaining("\"ann\" got the mark of account \"bob\" in the body");
      }
    }
  }

  @Test
  void countsTheOwnMarkInAStreamedBodyAndPassesItOnUnchanged() throws Exception {
    String export = "Zoë," + ann.mark() + ",x".repeat(20_000);
    serve(200, export);
    ByteArrayOutputStream read = new ByteArrayOutputStream();

    ann.request().streaming(body -> body.transferTo(read)).get("/me");

    assertThat(read.toString(UTF_8)).isEqualTo(export);
    assertThat(it.values("own marks seen")).containsExactly(1.0);
    assertThat(it.checks()).containsExactly("no leaks");
    assertThat(it.failedChecks()).isEmpty();
  }

  @Test
  void findsALeakInACompressedStreamWhoseReaderThrows() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bobs.getBytes(UTF_8));
    }
    target.on(
        "/me", each -> Target.answer(each, 200, packed.toByteArray(), "Content-Encoding", "gzip"));
    BodyReader reader =
        body -> {
          throw new IllegalStateException("unexpected length " + body.readAllBytes().length);
        };

    assertThatThrownBy(() -> ann.request().streaming(reader).get("/me"))
        .isInstanceOf(LeakException.class);
  }

  @Test
  void refusesToMeasureWithAClientThatHasNoMarks() throws Exception {
    try (Http ofSetUp = client.open()) {
      assertThat(ofSetUp.unmeasured().get("/").status()).isEqualTo(200);
      assertThatThrownBy(() -> ofSetUp.user(it))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("open(drone)");
    }
  }

  @Test
  void searchesTheHeadersOfResources() throws Exception {
    serve(200, "", "Set-Cookie", "name=" + bobs);
    target.on("/page", each -> Target.answer(each, 200, "<img src=/me>"));
    ann.request().withResources().get("/page");
    assertThat(it.failedChecks()).containsExactly("no leaks", "resources loaded");
  }

  @Test
  void searchesTheResponseToALogin() {
    serve(200, "{\"access_token\": \"abcdefgh\", \"name\": \"" + bobs + "\"}");
    AccessToken token = http.oauth("/me", "client", "sesame").token();
    assertThatThrownBy(() -> ann.request().bearer(token).get("/"))
        .isNotInstanceOf(UsageException.class)
        .hasStackTraceContaining("\"bob\" in the body");
    assertThat(it.failedChecks()).containsExactly("no leaks");
  }

  @Test
  void leavesOutPublicPagesAndUnmeasuredCalls() throws Exception {
    serve(200, bobs);
    ann.request().withoutClientChecks().get("/me");
    ann.request().withoutClientChecks().streaming(InputStream::readAllBytes).get("/me");
    http.unmeasured().get("/me");
    assertThat(it.checks()).isEmpty();
  }

  @Test
  void followsAChangeOfAccountInAllClients() throws Exception {
    String anns = ann.mark();
    assertThat(client.open(drone).user(it).actAs("bob").mark()).isEqualTo(bobs);
    serve(200, bobs);
    ann.get("/me");
    serve(200, anns);
    assertThatThrownBy(() -> ann.get("/me"))
        .hasMessageContaining("\"bob\" got the mark of account \"ann\"");
  }

  @Test
  void namesAnAccountOfAnotherDroneByItsMark() {
    String mark = client.open(drone).user(other).actAs("<Zoë & \"李\">".repeat(50)).mark();
    assertThat(mark).matches("[a-z][a-z0-9]{23}");
    serve(200, mark);
    assertThatThrownBy(() -> ann.get("/me")).hasMessageContaining("the account marked " + mark);
  }

  @Test
  void returnsAFailedResponseIfTheClientContinues() throws Exception {
    serve(200, bobs);
    Response response = client.continueOnFailure().open(drone).user(it).get("/me");
    assertThat(response.failure()).containsInstanceOf(LeakException.class);
    assertThat(response.text()).isEqualTo(bobs);
  }

  @Test
  void refusesAMarkThatNobodyWouldLookFor() {
    Http plain = Protocol.to(target.url()).sharedConnections(1).open(drone);
    assertThatThrownBy(() -> plain.user(it).mark()).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> http.unmeasured().mark()).isInstanceOf(UsageException.class);
  }

  private void serve(int status, String body, String... headers) {
    target.on("/me", exchange -> Target.answer(exchange, status, body, headers));
  }
}
