package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/** The loader honors Maven's settings. */
class SettingsTest {
  private static final String TEST = "com.acme:shop:1.2";
  private static final String SNAPSHOT = "com.acme:shop:1.3-SNAPSHOT";
  private static final String PASSWORD = "correct-horse";

  @TempDir Path folder;
  private RepositoryServer server;
  private Machine machine;
  private final List<String> lines = new ArrayList<>();

  @BeforeEach
  void set() throws IOException {
    RepositoryFolder repository = new RepositoryFolder(folder.resolve("repository"));
    repository.deploy(Artifact.test(TEST, "com.acme.ShopTest"));
    server = new RepositoryServer(repository);
    machine = Machine.in(folder.resolve("machine"));
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static String serverElement(String id, String password) {
    return "<servers><server><id>%s</id><username>joe</username><password>%s</password></server></servers>"
        .formatted(id, password);
  }

  private void assertFound(MavenLoader.Builder loader) throws TestNotFoundException {
    assertThat(loader.progress(lines::add).build().find(TEST).lock()).hasSize(1);
    assertThat(String.join("\n", lines)).doesNotContain(PASSWORD);
  }

  private void assertTrouble(MavenLoader.Builder loader, String... parts) {
    assertThatThrownBy(() -> loader.build().find(TEST))
        .isInstanceOf(TestNotFoundException.class)
        .hasNoCause()
        .hasMessageContainingAll(parts)
        .hasMessageNotContaining(PASSWORD);
  }

  @Test
  void usesServerCredentials() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(serverElement("acme", PASSWORD));

    assertFound(machine.loader().repository("acme", server.url()));
  }

  @Test
  void usesServerCredentialsUnderAlias() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        serverElement("company", PASSWORD)
            .replace("</id>", "</id><aliases><alias>releases</alias></aliases>"));

    assertFound(machine.loader().repository("releases", server.url()));
  }

  @Test
  void readsPasswordFromEnvironment() throws Exception {
    server.requiring("joe", System.getenv("PATH"));
    machine.configure(serverElement("acme", "${env.PATH}"));

    assertFound(machine.loader().repository("acme", server.url()));
  }

  @Test
  void omitsWrongPasswordFromError() throws Exception {
    server.requiring("joe", "another");
    machine.configure(serverElement("acme", PASSWORD));

    assertTrouble(
        machine.loader().repository("acme", server.url()),
        "acme (%s): 401, with the credentials from settings.xml".formatted(server.url()));
  }

  @Test
  void decryptsPassword() throws Exception {
    DefaultPlexusCipher cipher = new DefaultPlexusCipher();
    String master =
        cipher.encryptAndDecorate("master", DefaultSecDispatcher.SYSTEM_PROPERTY_SEC_LOCATION);
    Files.writeString(
        machine.folder().resolve("settings-security.xml"),
        "<settingsSecurity><master>%s</master></settingsSecurity>".formatted(master));
    server.requiring("joe", PASSWORD);
    String encrypted = cipher.encryptAndDecorate(PASSWORD, "master");
    machine.configure(serverElement("acme", encrypted));

    assertThat(encrypted).startsWith("{").doesNotContain(PASSWORD);
    assertFound(machine.loader().repository("acme", server.url()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ${env.ORCA_NOT_SET}                                          | ${env.ORCA_NOT_SET} is not set
          correct-horse${env.ORCA_NOT_SET}                             | ${env.ORCA_NOT_SET} is not set
          ${orca.not.set}                                              | ${orca.not.set} is not set
          {Zm9yIGFub3RoZXIgbWFzdGVyIHBhc3N3b3JkIG9ubHk=}               | the password cannot be decrypted
          expires in May {Zm9yIGFub3RoZXIgbWFzdGVyIHBhc3N3b3JkIG9ubHk=} | the password cannot be decrypted
          {[name=master,cipher=AES/GCM/NoPadding,version=4.2]QUJD}     | the password cannot be decrypted
          """)
  void withholdsUnresolvedPassword(String password, String reason) throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        serverElement("office", password),
        "<mirror><id>office</id><mirrorOf>central</mirrorOf><url>%s</url></mirror>"
            .formatted(server.url()));

    assertTrouble(machine.loader(), "401, without credentials; " + reason);
    assertThat(server.headers()).doesNotContain("authorization");
  }

  @Test
  void withholdsUnresolvedPasswordOfProxy() throws Exception {
    server.mode(RepositoryServer.Mode.REFUSING_PROXY);
    machine.configure(
        """
        <proxies><proxy>
          <host>127.0.0.1</host><port>%s</port>
          <username>joe</username><password>${env.ORCA_NOT_SET}</password>
        </proxy></proxies>
        """
            .formatted(server.port()));

    assertTrouble(
        machine.loader().repository("acme", "http://repo.invalid/"),
        "407 from the proxy; ${env.ORCA_NOT_SET} is not set");
    assertThat(server.headers()).doesNotContain("proxy-authorization");
  }

  @Test
  void withholdsUnresolvedHeader() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        """
        <servers><server><id>acme</id><configuration><httpHeaders>
          <property><name>Job-Token</name><value>${env.ORCA_NOT_SET}</value></property>
          <property><name>Team</name><value>shop</value></property>
        </httpHeaders></configuration></server></servers>
        """);

    assertTrouble(
        machine.loader().repository("acme", server.url()), "${env.ORCA_NOT_SET} is not set");
    assertThat(server.headers()).contains("team").doesNotContain("job-token");
  }

  @Test
  void needsNoPasswordForOpenRepository() throws Exception {
    machine.configure(serverElement("acme", "${env.ORCA_NOT_SET}"));

    assertFound(machine.loader().repository("acme", server.url()));
    assertFound(machine.loader().repository("other", server.url()));
    assertThatThrownBy(
            () -> machine.loader().repository("acme", server.url()).build().find("com.acme:a:1"))
        .hasMessageContainingAll(
            "not found; ${env.ORCA_NOT_SET} is not set", "try: complete that login");
  }

  @Test
  void namesUnsetUserNameOnlyIfRefused() throws Exception {
    machine.configure(serverElement("acme", PASSWORD).replace("joe", "${env.ORCA_NOT_SET}"));

    server.requiring("joe", PASSWORD);
    assertTrouble(
        machine.loader().repository("acme", server.url()),
        "${env.ORCA_NOT_SET} is not set",
        "try: set that variable");
    server.requiring("${env.ORCA_NOT_SET}", PASSWORD);
    assertFound(machine.loader().repository("acme", server.url()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a{b}c", "{horse}", "x9${k}2", "{6f9619ff-8b86-d011-b42d-00c04fc964ff}"})
  void sendsPlainPasswordWithBraces(String password) throws Exception {
    server.requiring("joe", password);
    machine.configure(serverElement("acme", password));

    assertFound(machine.loader().repository("acme", server.url()));
  }

  @Test
  void usesMirror() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        serverElement("office", PASSWORD),
        "<mirror><id>office</id><mirrorOf>acme</mirrorOf><url>%s</url></mirror>"
            .formatted(server.url()));

    assertFound(machine.loader().repository("acme", "https://repo.invalid/releases"));
    assertTrouble(
        machine
            .loader()
            .repository("acme", "https://repo.invalid/releases")
            .offline(true)
            .localRepository(folder.resolve("empty")),
        "office (%s), the mirror in settings.xml that replaces acme (https://repo.invalid/releases): skipped (offline)"
            .formatted(server.url()));
  }

  @Test
  void asksAMirrorOfCentralForSnapshots() throws Exception {
    new RepositoryFolder(folder.resolve("repository"))
        .deploy(Artifact.test(SNAPSHOT, "com.acme.ShopTest"));
    mirror("central");

    assertThat(machine.loader().snapshots(true).build().find(SNAPSHOT).lock()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"*, false", "*, true", "'central,acme', false"})
  void usesOneMirrorForSeveralRepositories(String mirrored, boolean snapshots) throws Exception {
    mirror(mirrored);

    assertFound(machine.loader().snapshots(snapshots).repository("acme", server.url() + "/unused"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Jo%20M%C3%BCller", "Jo%20Müller"})
  @EnabledIfSystemProperty(named = "sun.jnu.encoding", matches = "UTF-8")
  void findsAFolderHoweverItsUrlIsEscaped(String name) throws Exception {
    RepositoryFolder tests = new RepositoryFolder(folder.resolve("Jo Müller"));
    tests.deploy(Artifact.test(TEST, "com.acme.ShopTest"));
    String url = folder.toUri() + name;

    assertFound(machine.loader().repository("tests", url));
    Machine other = Machine.in(folder.resolve("other"));
    other.configure(
        "", "<mirror><id>m</id><mirrorOf>central</mirrorOf><url>%s</url></mirror>".formatted(url));
    assertFound(other.loader());
  }

  @Test
  void neverMirrorsAFolder() throws Exception {
    RepositoryFolder tests = new RepositoryFolder(folder.resolve("tests"));
    tests.deploy(Artifact.test(SNAPSHOT, "com.acme.ShopTest"));
    mirror("*");

    assertThat(
            machine
                .loader()
                .repository("tests", tests.url())
                .snapshots(true)
                .build()
                .find(SNAPSHOT)
                .lock())
        .hasSize(1);
  }

  private void mirror(String of) throws IOException {
    server.requiring("joe", PASSWORD);
    machine.configure(
        serverElement("office", PASSWORD),
        "<mirror><id>office</id><mirrorOf>%s</mirrorOf><url>%s</url></mirror>"
            .formatted(of, server.url()));
  }

  @Test
  void takesNoSnapshotFromAProfileUnlessAsked() throws Exception {
    RepositoryFolder repository = new RepositoryFolder(folder.resolve("repository"));
    repository
        .deploy(Artifact.test(SNAPSHOT, "com.acme.ShopTest"))
        .deploy(Artifact.of("org.lib:b:1"))
        .deploy(Artifact.of("org.lib:b:1.1-SNAPSHOT"))
        .deploy(Artifact.test("com.acme:shop:2", "com.acme.ShopTest").needing("org.lib:b:[1,)"));
    Path versions = repository.root().resolve("org/lib/b/maven-metadata.xml");
    Files.writeString(
        versions,
        "<metadata><versioning><versions><version>1</version><version>1.1-SNAPSHOT</version>"
            + "</versions></versioning></metadata>");
    Files.writeString(
        Path.of(versions + ".sha1"), RepositoryFolder.sha1(Files.readAllBytes(versions)));
    machine.configure(
        """
        <profiles><profile><id>office</id><repositories>
          <repository><id>profiles</id><url>%s</url></repository>
        </repositories></profile></profiles>
        <activeProfiles><activeProfile>office</activeProfile></activeProfiles>
        """
            .formatted(server.url()));

    assertThat(machine.loader().build().find("com.acme:shop:2").lock()).hasSize(2);
    assertThat(machine.loader().snapshots(true).build().find(SNAPSHOT).lock()).hasSize(1);
  }

  @Test
  void usesRepositoryOfActiveProfile() throws Exception {
    machine.configure(
        """
        <profiles><profile><id>office</id><repositories>
          <repository><id>profiles</id><url>%s</url></repository>
        </repositories></profile></profiles>
        <activeProfiles><activeProfile>office</activeProfile></activeProfiles>
        """
            .formatted(server.url()));

    assertFound(machine.loader());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <activeByDefault>true</activeByDefault>       | <activeByDefault>false</activeByDefault>
          <jdk>[25,)</jdk>                              | <jdk>1.8</jdk>
          <os><name>!plan9</name></os>                  | <os><name>plan9</name></os>
          <property><name>env.PATH</name></property>    | <property><name>env.ORCA_NOT_SET</name></property>
          <file><exists>${java.home}</exists></file>    | <file><missing>${java.home}</missing></file>
          """)
  void activatesProfileByCondition(String met, String unmet) throws Exception {
    String profile =
        """
        <profiles><profile><id>office</id><activation>%s</activation><repositories>
          <repository><id>profiles</id><url>%s</url></repository>
        </repositories></profile></profiles>
        """;

    machine.configure(profile.formatted(unmet, server.url()));
    assertTrouble(machine.loader(), "not found");
    assertThat(server.requests()).isEmpty();
    machine.configure(profile.formatted(met, server.url()));
    assertFound(machine.loader());
  }

  @Test
  void usesAndHidesCredentialsInUrl() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        """
        <profiles><profile><id>office</id><repositories>
          <repository><id>profiles</id><url>%s</url></repository>
        </repositories></profile></profiles>
        <activeProfiles><activeProfile>office</activeProfile></activeProfiles>
        """
            .formatted(server.url().replace("//", "//joe:" + PASSWORD + "@")));

    assertFound(machine.loader());
    assertThatThrownBy(() -> machine.loader().build().find("com.acme:other:1"))
        .hasMessageContaining(
            "profiles (%s): not found".formatted(server.url().replace("//", "//***@")))
        .hasMessageNotContaining(PASSWORD);
  }

  @Test
  void usesProxyForOtherHosts() throws Exception {
    server.requiring("joe", PASSWORD);
    machine.configure(
        serverElement("acme", PASSWORD)
            + """
            <proxies><proxy>
              <active>true</active><protocol>http</protocol>
              <host>127.0.0.1</host><port>%s</port>
            </proxy></proxies>
            """
                .formatted(server.port()));

    assertFound(machine.loader().repository("acme", "http://repo.invalid/"));
    assertThat(server.requests()).contains("http://repo.invalid/com/acme/shop/1.2/shop-1.2.jar");
  }

  @Test
  void readsPortOfProxyFromVariable() throws Exception {
    machine.configure(
        "<proxies><proxy><host>127.0.0.1</host><port>${office.port}</port></proxy></proxies>");
    System.setProperty("office.port", String.valueOf(server.port()));
    try {
      assertFound(machine.loader().repository("acme", "http://repo.invalid/"));
    } finally {
      System.clearProperty("office.port");
    }
    assertThat(server.requests()).contains("http://repo.invalid/com/acme/shop/1.2/shop-1.2.jar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<active>false</active>", "<nonProxyHosts>127.*</nonProxyHosts>"})
  void bypassesProxy(String element) throws Exception {
    machine.configure(
        "<proxies><proxy>%s<host>127.0.0.1</host><port>%s</port></proxy></proxies>"
            .formatted(element, server.port()));

    assertFound(machine.loader().repository("acme", server.url()));
    assertThat(server.requests()).isNotEmpty().allMatch(each -> each.startsWith("/com/acme/"));
  }

  @Test
  void logsInToProxy() throws Exception {
    server.mode(RepositoryServer.Mode.REFUSING_PROXY);
    machine.configure(
        """
        <proxies><proxy>
          <host>127.0.0.1</host><port>%s</port><username>joe</username><password>%s</password>
        </proxy></proxies>
        """
            .formatted(server.port(), PASSWORD));

    assertTrouble(
        machine.loader().repository("acme", "http://repo.invalid/"), "407 from the proxy");
    assertThat(server.headers()).contains("proxy-authorization");
  }

  @Test
  void appliesTimeoutOfServer() throws Exception {
    server.mode(RepositoryServer.Mode.HANGING);
    machine.configure(configuration("<requestTimeout>300</requestTimeout>"));

    assertTrouble(
        machine
            .loader()
            .repository("acme", server.url())
            .timeout(Duration.ofDays(1))
            .deadline(Duration.ofMinutes(1)),
        "read timed out");
  }

  @ParameterizedTest
  @CsvSource({
    "<connectTimeout>soon</connectTimeout>, <connectTimeout>",
    "<httpHeaders><property><value>correct-horse</value></property></httpHeaders>, <httpHeaders>"
  })
  void reportsInvalidConfigurationOfServer(String xml, String element) throws Exception {
    machine.configure(configuration(xml));

    assertTrouble(
        machine.loader(),
        "cannot read Maven settings",
        "where: " + element + " of the server acme");
  }

  private static String configuration(String xml) {
    return "<servers><server><id>acme</id><configuration>%s</configuration></server></servers>"
        .formatted(xml);
  }

  @Test
  void usesConfiguredLocalRepository() throws Exception {
    Path local = folder.resolve("from-settings");
    machine.configure("<localRepository>%s</localRepository>".formatted(local));

    MavenLoader.builder()
        .settings(machine.settings())
        .repository("acme", server.url())
        .allow("com.acme")
        .build()
        .find(TEST);

    assertThat(new RepositoryFolder(local).file(TEST, ".jar")).exists();
  }

  @Test
  void reportsMissingSettingsFile() {
    Path settings = folder.resolve("no/settings.xml");

    assertTrouble(
        machine.loader().settings(settings), "settings file not found", "where: " + settings);
  }

  @Test
  void reportsInvalidSettingsWithoutQuotingThem() throws Exception {
    Files.writeString(
        machine.settings(),
        "<settings><servers><server><password>%s</pasword></server>".formatted(PASSWORD));

    assertTrouble(
        machine.loader(), "cannot read Maven settings", "where: " + machine.settings(), "line 1");
  }

  @Test
  void reportsNonStringSystemProperty() {
    System.getProperties().put("left.by.a.test", List.of(1));
    try {
      assertTrouble(
          machine.loader().repository("acme", server.url()),
          "a system property is not a string",
          "where: left.by.a.test, a java.util.");
    } finally {
      System.getProperties().remove("left.by.a.test");
    }
  }
}
