package io.orcastrike.maven;

import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.maven.model.Activation;
import org.apache.maven.model.ActivationFile;
import org.apache.maven.model.ActivationOS;
import org.apache.maven.model.ActivationProperty;
import org.apache.maven.model.building.DefaultModelBuilderFactory;
import org.apache.maven.model.profile.DefaultProfileActivationContext;
import org.apache.maven.model.profile.ProfileSelector;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Proxy;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsProblem;
import org.apache.maven.settings.crypto.DefaultSettingsDecrypter;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/** Reads the settings of the user, merged with those of Maven's installation. */
final class MavenSettings {
  private MavenSettings() {}

  /**
   * Returns the settings with a local repository, with only the active proxies and profiles, and
   * with all passwords that can be decrypted in plain text.
   */
  static Settings read(MavenLoaderSettings options) throws TestNotFoundException {
    requireText();
    if (options.settings().isPresent()) {
      requireFile(options.settings().get());
    }
    Path home = Path.of(System.getProperty("user.home"), ".m2");
    Path file = options.settings().orElse(home.resolve("settings.xml"));
    Settings settings = build(file);
    Path security = file.resolveSibling("settings-security.xml");
    decrypt(settings, Files.exists(security) ? security : home.resolve(security.getFileName()));
    settings.getProxies().removeIf(Predicate.not(Proxy::isActive));
    settings.setProfiles(activeProfiles(settings));
    settings.setLocalRepository(
        options
            .localRepository()
            .map(Path::toString)
            .or(() -> Optional.ofNullable(System.getProperty("maven.repo.local")))
            .or(() -> Optional.ofNullable(settings.getLocalRepository()).filter(s -> !s.isEmpty()))
            .orElse(home.resolve("repository").toString()));
    return settings;
  }

  private static Settings build(Path file) throws TestNotFoundException {
    var request = new DefaultSettingsBuildingRequest();
    request.setSystemProperties(System.getProperties()).setUserSettingsFile(file.toFile());
    String installation = System.getProperty("maven.home", System.getenv("MAVEN_HOME"));
    if (installation != null) {
      request.setGlobalSettingsFile(Path.of(installation, "conf", "settings.xml").toFile());
    }
    try {
      return new DefaultSettingsBuilderFactory()
          .newInstance()
          .build(request)
          .getEffectiveSettings();
    } catch (SettingsBuildingException e) {
      // Only locations, since a parser's message could quote a password.
      throw unreadable(
          e.getProblems().stream()
              .map(SettingsProblem::getLocation)
              .distinct()
              .collect(Collectors.joining("; ")));
    }
  }

  static TestNotFoundException unreadable(String where) {
    return TestNotFoundException.of(
        "cannot read Maven settings",
        where,
        "malformed XML, or an invalid value",
        "mvn help:effective-settings");
  }

  private static void decrypt(Settings settings, Path security) {
    var passwords =
        new DefaultSecDispatcher(new DefaultPlexusCipher(), Map.of(), security.toString());
    SettingsDecryptionResult plain =
        new DefaultSettingsDecrypter(passwords)
            .decrypt(new DefaultSettingsDecryptionRequest(settings));
    settings.setServers(plain.getServers());
    settings.setProxies(plain.getProxies());
  }

  private static List<Profile> activeProfiles(Settings settings) {
    ProfileSelector selector =
        new DefaultModelBuilderFactory() {
          @Override
          public ProfileSelector newProfileSelector() {
            return super.newProfileSelector();
          }
        }.newProfileSelector();
    Map<String, String> properties = new HashMap<>();
    System.getenv().forEach((name, value) -> properties.put("env." + name, value));
    System.getProperties().forEach((name, value) -> properties.put((String) name, (String) value));
    var context =
        new DefaultProfileActivationContext()
            .setActiveProfileIds(settings.getActiveProfiles())
            .setSystemProperties(properties)
            .setProjectDirectory(Path.of("").toAbsolutePath().toFile());
    return settings.getProfiles().stream()
        .filter(
            each -> !selector.getActiveProfiles(List.of(inPom(each)), context, _ -> {}).isEmpty())
        .toList();
  }

  /** Copies a profile's conditions to the types of a POM, which alone Maven can evaluate. */
  private static org.apache.maven.model.Profile inPom(Profile profile) {
    var copy = new org.apache.maven.model.Profile();
    copy.setId(profile.getId());
    var from = profile.getActivation();
    if (from == null) {
      return copy;
    }
    Activation to = new Activation();
    copy.setActivation(to);
    to.setActiveByDefault(from.isActiveByDefault());
    to.setJdk(from.getJdk());
    if (from.getProperty() != null) {
      to.setProperty(new ActivationProperty());
      to.getProperty().setName(from.getProperty().getName());
      to.getProperty().setValue(from.getProperty().getValue());
    }
    if (from.getOs() != null) {
      to.setOs(new ActivationOS());
      to.getOs().setName(from.getOs().getName());
      to.getOs().setFamily(from.getOs().getFamily());
      to.getOs().setArch(from.getOs().getArch());
      to.getOs().setVersion(from.getOs().getVersion());
    }
    if (from.getFile() != null) {
      to.setFile(new ActivationFile());
      to.getFile().setExists(from.getFile().getExists());
      to.getFile().setMissing(from.getFile().getMissing());
    }
    return copy;
  }

  /**
   * Checks that all system properties are strings, as the resolver assumes. A test may have added
   * others.
   */
  private static void requireText() throws TestNotFoundException {
    for (Map.Entry<Object, Object> each : System.getProperties().entrySet()) {
      if (!(each.getKey() instanceof String && each.getValue() instanceof String)) {
        throw TestNotFoundException.of(
            "cannot read Maven settings: a system property is not a string",
            "%s, a %s".formatted(each.getKey(), each.getValue().getClass().getName()),
            "an earlier test in this process set it",
            "restarting this process, and using System.setProperty in that test");
      }
    }
  }

  private static void requireFile(Path settings) throws TestNotFoundException {
    if (!Files.isRegularFile(settings)) {
      throw TestNotFoundException.of(
          "settings file not found",
          settings.toAbsolutePath(),
          "a typo in the path",
          "ls " + settings.toAbsolutePath().getParent());
    }
  }
}
