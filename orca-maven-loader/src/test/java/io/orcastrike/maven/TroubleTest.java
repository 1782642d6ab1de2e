package io.orcastrike.maven;

import static io.orcastrike.fixtures.Await.until;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.orcastrike.maven.RepositoryServer.Mode;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.TestNotFoundException.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests failures and their error messages. */
@Timeout(60)
@Tag("slow")
class TroubleTest {
  private static final String TEST = "com.acme:shop:1.2";

  @TempDir Path folder;
  private RepositoryFolder repository;
  private RepositoryServer server;
  private Machine machine;

  @BeforeEach
  void set() throws IOException {
    repository = new RepositoryFolder(folder.resolve("repository"));
    repository
        .deploy(Artifact.test(TEST, "com.acme.ShopTest").needing("org.lib:a:1"))
        .deploy(Artifact.of("org.lib:a:1").needing("org.lib:b:1"))
        .deploy(Artifact.of("org.lib:b:1"));
    server = new RepositoryServer(repository);
    machine = Machine.in(folder.resolve("machine"));
  }

  @AfterEach
  void close() {
    server.close();
  }

  private MavenLoader.Builder loader() {
    return machine.loader().repository("acme", server.url());
  }

  private void assertTrouble(MavenLoader.Builder loader, String test, String... parts) {
    assertThatThrownBy(() -> loader.build().find(test))
        .isInstanceOf(TestNotFoundException.class)
        .hasNoCause()
        .hasMessageContainingAll(parts)
        .hasMessageContainingAll("\n  where: ", "\n  likely cause: ", "\n  try: ");
  }

  @Test
  void listsRepositoriesSearchedForUnknownArtifact() {
    assertTrouble(
        loader(),
        "com.acme:shop:1.3",
        "com.acme:shop:1.3 cannot be found",
        "acme (%s): not found".formatted(server.url()),
        "no-central (file:",
        "central/), the mirror in settings.xml that replaces central (https://",
        "likely cause: a typo",
        "try: add the repository");
    assertThat(server.requests()).contains("/com/acme/shop/1.3/shop-1.3.pom");
  }

  @Test
  void reportsPathToMissingDependency() throws IOException {
    Files.delete(repository.file("org.lib:b:1", ".jar"));

    assertTrouble(
        loader(),
        TEST,
        "a dependency of com.acme:shop:1.2 cannot be found: com.acme:shop:1.2 -> org.lib:a:1 ->"
            + " org.lib:b:1",
        "acme (%s): not found".formatted(server.url()));
  }

  @Test
  void reportsPathToDependencyWithoutFiles() throws IOException {
    Files.delete(repository.file("org.lib:b:1", ".jar"));
    Files.delete(repository.file("org.lib:b:1", ".pom"));

    assertTrouble(loader(), TEST, "com.acme:shop:1.2 -> org.lib:a:1 -> org.lib:b:1");
  }

  @Test
  void reportsPathToDependencyWithUnavailablePom() throws IOException {
    Files.writeString(repository.file("org.lib:b:1", ".pom.sha1"), "0".repeat(40));

    assertTrouble(
        loader(),
        TEST,
        "cannot resolve the dependencies of com.acme:shop:1.2: com.acme:shop:1.2 -> org.lib:a:1 ->"
            + " org.lib:b:1",
        "acme (%s): checksum mismatch".formatted(server.url()));
  }

  @Test
  void rejectsPomOnlyArtifact() throws IOException {
    repository.deploy(Artifact.of("com.acme:all:1").packagedAs("pom"));

    assertTrouble(
        loader(),
        "com.acme:all:1",
        "com.acme:all:1 has a POM but no jar",
        "likely cause: a parent POM or BOM (packaging pom)");
  }

  @Test
  void reportsMissingParent() throws IOException {
    repository.deploy(
        Artifact.test("com.acme:child:1", "com.acme.ShopTest")
            .withPom(
                "<parent><groupId>com.acme</groupId><artifactId>parent</artifactId>"
                    + "<version>7</version></parent>"));

    assertTrouble(
        loader(),
        "com.acme:child:1",
        "cannot read the POM of com.acme:child:1: ",
        "com.acme:parent:pom:7",
        "acme (%s): not found".formatted(server.url()));
  }

  @Test
  void reportsInvalidPom() throws IOException {
    repository.deploy(Artifact.test("com.acme:odd:1", "com.acme.ShopTest").withPom("<oops"));

    assertTrouble(loader(), "com.acme:odd:1", "cannot read the POM of com.acme:odd:1: ");
  }

  @Test
  void rejectsAndDiscardsFileWithWrongChecksum() {
    server.mode(Mode.CORRUPTING);

    assertTrouble(
        loader(),
        TEST,
        "acme (%s): checksum mismatch: ".formatted(server.url()),
        "it was not cached");
    assertThat(machine.localRepository().file(TEST, ".jar")).doesNotExist();
  }

  @Test
  void rejectsFileWithoutChecksum() throws IOException {
    Files.delete(repository.file("org.lib:a:1", ".jar.sha1"));

    assertTrouble(
        loader(), TEST, "com.acme:shop:1.2 -> org.lib:a:1", "checksum mismatch", "no checksums");
  }

  @Test
  void reportsRepositoryThatRequiresCredentials() {
    server.requiring("joe", "secret");

    assertTrouble(
        loader(),
        TEST,
        "acme (%s): 401, without credentials".formatted(server.url()),
        "try: <server> with the repository's id in settings.xml");
  }

  @Test
  void reportsRefusalWithProblemDetails() {
    server.mode(Mode.EXPLAINING);

    assertTrouble(loader(), TEST, "acme (%s): 403, without credentials".formatted(server.url()));
  }

  @Test
  void reportsStatusOfFailingRepository() {
    assertTrouble(
        loader().repository("b", server.mode(Mode.FAILING).url()), TEST, "status 500", "b (http:");
  }

  @Test
  void timesOutOnUnresponsiveRepository() {
    server.mode(Mode.HANGING);

    assertTrouble(
        loader().timeout(Duration.ofMillis(300)),
        TEST,
        "acme (%s): read timed out".formatted(server.url()));
  }

  @Test
  void enforcesDeadlineOnSlowDownload() throws Exception {
    server.mode(Mode.TRICKLING);

    assertTrouble(
        loader().timeout(Duration.ofSeconds(30)).deadline(Duration.ofMillis(1_500)),
        TEST,
        "com.acme:shop:1.2 was not resolved within 1.5 s",
        "acme (%s), no-central".formatted(server.url()));
    awaitEndOfSearch();
  }

  @Test
  void stopsResolutionOnInterrupt() throws Exception {
    server.mode(Mode.HANGING);
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    Thread searching =
        Thread.ofPlatform()
            .start(
                () -> {
                  try {
                    loader().timeout(Duration.ofMinutes(5)).build().find(TEST);
                  } catch (TestNotFoundException e) {
                    thrown.complete(Thread.currentThread().isInterrupted() ? e : null);
                  }
                });
    until(() -> !server.requests().isEmpty());

    searching.interrupt();

    assertThat(thrown.get(20, TimeUnit.SECONDS))
        .hasMessageContaining("resolution of com.acme:shop:1.2 was interrupted");
    awaitEndOfSearch();
  }

  @Test
  void reportsUnreachableRepository() {
    String url = server.url();
    server.close();

    assertTrouble(loader(), TEST, "acme (%s): connection refused".formatted(url));
  }

  @Test
  void reportsUnknownHost() {
    assertTrouble(
        machine.loader().repository("acme", "https://repo.invalid/r"),
        TEST,
        "acme (https://repo.invalid/r): unknown host");
  }

  @Test
  void blamesCertificateOfPrivateCa() throws Exception {
    HttpsServer secure =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    secure.setHttpsConfigurator(new HttpsConfigurator(selfSigned()));
    secure.start();
    String url = "https://127.0.0.1:%s/".formatted(secure.getAddress().getPort());
    try {
      assertTrouble(
          machine.loader().repository("acme", url),
          TEST,
          "acme (%s): TLS failed: the certificate is not trusted".formatted(url),
          "likely cause: the repository's certificate",
          "javax.net.ssl.trustStore");
    } finally {
      secure.stop(0);
    }
  }

  @Test
  void blamesUrlIfPortDoesNotUseTls() throws IOException {
    try (ServerSocket plain = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answerInPlainText(plain));
      String url = "https://127.0.0.1:%s/".formatted(plain.getLocalPort());

      assertTrouble(
          machine.loader().repository("acme", url),
          TEST,
          "acme (%s): TLS failed".formatted(url),
          "likely cause: a wrong URL");
    }
  }

  @Test
  void givesReasonOfFileSystemForRejectingLocalRepository() {
    Path local = folder.toAbsolutePath();
    IOException full =
        new FileSystemException(local.resolve("org").toString(), null, "No space left on device");

    assertThat(new DownloadFolder(local).explain(new IOException(full)))
        .hasMessageContaining("likely cause: No space left on device");
  }

  @Test
  void namesLocalRepositoryThatCannotBeCreated() throws IOException {
    Path local = Files.createFile(folder.resolve("file")).resolve("local");

    assertThatThrownBy(() -> loader().localRepository(local).build().find(TEST))
        .hasMessageContainingAll("cannot write", "where: " + local, "<localRepository>")
        .isInstanceOfSatisfying(
            TestNotFoundException.class,
            thrown -> assertThat(thrown.setting()).contains(Setting.LOCAL_REPOSITORY));
  }

  @Test
  void namesLocalRepositoryThatRejectsFolderOfLibrary() throws IOException {
    Path local = Files.createDirectories(machine.localRepository().root());
    Files.createFile(local.resolve("org"));

    assertTrouble(loader(), TEST, "cannot write", "where: " + local);
  }

  @Test
  void failsOfflineWhenNotCached() {
    assertTrouble(
        loader().offline(true),
        TEST,
        "acme (%s): skipped (offline)".formatted(server.url()),
        "try: once without offline mode");
    assertThat(server.requests()).isEmpty();
  }

  @Test
  void ignoresFileCachedUnderOtherRepositoryIdOffline() throws Exception {
    loader().build().find(TEST);

    assertTrouble(
        machine.loader().repository("other", server.url()).offline(true),
        TEST,
        "or came from a repository with a different ID");
  }

  @Test
  void reportsTruncatedCachedFile() throws Exception {
    loader().build().find(TEST);
    Path jar = machine.localRepository().file("org.lib:b:1", ".jar");
    byte[] whole = Files.readAllBytes(jar);
    Files.write(jar, Arrays.copyOf(whole, whole.length / 2));

    assertTrouble(
        loader(),
        TEST,
        "corrupt file in the local repository",
        "where: " + jar,
        "try: rm -r " + jar.getParent());
  }

  @Test
  void reportsCachedFileThatIsNotJar() throws Exception {
    loader().build().find(TEST);
    Path jar = machine.localRepository().file("org.lib:b:1", ".jar");
    Files.writeString(jar, "<html>please log in</html>");

    assertTrouble(loader(), TEST, "where: " + jar, "invalid or truncated jar");
  }

  @Test
  void reportsModifiedCachedFile() throws Exception {
    loader().build().find(TEST);
    Path jar = machine.localRepository().file("org.lib:b:1", ".jar");
    Files.write(jar, Artifact.of("org.lib:c:2").jar());

    assertTrouble(loader(), TEST, "where: " + jar, "its SHA-1 is ");
  }

  @Test
  void resolvesAfterSuggestedFix() throws Exception {
    server.mode(Mode.HANGING);
    assertTrouble(loader().timeout(Duration.ofMillis(300)), TEST, "read timed out");
    server.mode(Mode.FINE);

    assertThat(loader().build().find(TEST).lock()).hasSize(3);
  }

  private static void answerInPlainText(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
        client.getInputStream().readAllBytes(); // closing earlier would reset the connection
      } catch (IOException _) {
        // The client has given up, or the test is over.
      }
    }
  }

  private SSLContext selfSigned() throws Exception {
    Path store = folder.resolve("server.p12");
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    List<String> command =
        new ArrayList<>(List.of(keytool.toString(), "-keystore", store.toString()));
    command.addAll(List.of("-genkeypair -keyalg EC -dname CN=acme -storepass secret".split(" ")));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();

    char[] password = "secret".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(store.toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private static void awaitEndOfSearch() throws InterruptedException {
    until(
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .noneMatch(List.of("orca-maven")::contains));
  }
}
