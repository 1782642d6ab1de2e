package io.orcastrike.maven;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.maven.ArtifactResolver.Resolved;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds tests by their {@link Coordinates}: fetches the test's jar and the libraries it needs into
 * Maven's local repository, and locks exactly the files that will be loaded. Only Maven's settings
 * and the builder choose the repositories. Only the builder decides what may be loaded; by default
 * nothing may (see {@link Builder#allow}).
 *
 * <p>Safe for use by many threads.
 */
public final class MavenLoader implements TestLoader {
  private final MavenLoaderSettings options;

  private MavenLoader(MavenLoaderSettings options) {
    this.options = options;
  }

  /** Returns a builder that initially uses Maven's own repositories and allows no tests. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * {@inheritDoc}
   *
   * @param test coordinates
   */
  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    Coordinates wanted = Coordinates.parse(test);
    Resolved resolved = resolve(wanted);
    Coordinates exact = wanted.withVersion(resolved.version());
    return TestFiles.of(resolved.files(), wanted.className())
        .askedAs(test)
        .found(exact.toString(), resolved.lock());
  }

  @Override
  @Experimental
  public void precheck(String test) throws TestNotFoundException {
    requireAllowed(Coordinates.parse(test));
  }

  /**
   * Fetches a test as {@link #find} does, and tells which build it is.
   *
   * @throws TestNotFoundException saying what is wrong or missing
   */
  @Experimental
  public PublishedBuild findBuild(String test) throws TestNotFoundException {
    Coordinates wanted = Coordinates.parse(test);
    Resolved resolved = resolve(wanted);
    Coordinates exact = wanted.withVersion(resolved.version());
    long modified = resolved.files().getFirst().toFile().lastModified();
    return new PublishedBuild(exact, exact.timestamp().orElse(Instant.ofEpochMilli(modified)));
  }

  private Resolved resolve(Coordinates wanted) throws TestNotFoundException {
    requireAllowed(wanted);
    return ResolutionTask.run(List.of(wanted), options, resolver -> resolver.test(wanted));
  }

  /**
   * Fetches libraries and their dependencies as Maven would for a project, except those that the
   * host provides. The allow list does not apply, since the caller can already run code here.
   *
   * @param coordinates of each: {@code group:artifact:version}
   * @return the files, in the order of the class path
   * @throws TestNotFoundException saying what is wrong or missing
   */
  @Experimental
  public List<Path> libraries(List<String> coordinates) throws TestNotFoundException {
    List<Coordinates> all = new ArrayList<>();
    for (String each : coordinates) {
      Coordinates library = Coordinates.parse(each);
      if (!ArtifactResolver.isProvidedByHost(library)) {
        all.add(library);
      }
    }
    return all.isEmpty()
        ? List.of()
        : ResolutionTask.run(all, options, resolver -> resolver.libraries(all));
  }

  private void requireAllowed(Coordinates wanted) throws TestNotFoundException {
    if (!options.all() && options.allowed().stream().noneMatch(wanted::isBelow)) {
      throw TestNotFoundException.of(
          "%s is not on the allow-list".formatted(wanted.withoutClass()),
          options.allowed().isEmpty()
              ? "no group is allowed"
              : "allowed groups: " + String.join(", ", options.allowed()) + ", and their subgroups",
          "the group is excluded on purpose, or has not been added yet",
          "allow the group " + wanted.group());
    }
    if (wanted.isSnapshot() && !options.snapshots()) {
      throw ArtifactResolver.snapshotRefused(
          wanted.withoutClass() + " is a snapshot", "version " + wanted.version());
    }
  }

  /**
   * Configures a loader's repositories and what it may load.
   *
   * <p>Used by one thread at a time.
   */
  public static final class Builder {
    private final Map<String, String> repositories = new LinkedHashMap<>();
    private final List<String> allowed = new ArrayList<>();
    private @Nullable Path settings;
    private @Nullable Path localRepository;
    private boolean offline;
    private boolean snapshots;
    private boolean all;
    private Duration timeout = Duration.ofSeconds(30);
    private Duration deadline = Duration.ofMinutes(10);
    private long maxBytes = 1_000_000_000;
    private Consumer<String> progress = _ -> {};
    private Clock clock = Clock.system();

    private Builder() {}

    /**
     * Adds a repository, to be searched before those of the settings and before Central.
     *
     * @param id the id of its credentials and mirror in the settings
     * @param url http, https or file; without user, password and query
     * @throws IllegalArgumentException if it is another kind of URL, or the id was given before
     */
    public Builder repository(String id, String url) {
      if (!id.matches("[\\w.-]{1,100}")) {
        throw new IllegalArgumentException(
            "repository ID must contain only letters, digits, dots and dashes, was \"%s\""
                .formatted(Addresses.rejected(id)));
      }
      URI uri = uri(id, url);
      if (uri.getScheme() == null || !uri.getScheme().matches("https?|file")) {
        throw new IllegalArgumentException(
            "repository URL must be http, https or file, was %s (repository \"%s\")"
                .formatted(Addresses.rejected(url), id));
      }
      if (String.valueOf(uri.getRawAuthority()).contains("@") || uri.getRawQuery() != null) {
        throw new IllegalArgumentException(
            "repository credentials must be under <server> in settings.xml, not in %s"
                    .formatted(Addresses.rejected(url))
                + " (repository \"%s\")".formatted(id));
      }
      if (repositories.putIfAbsent(id, url) != null) {
        throw new IllegalArgumentException("duplicate repository ID \"%s\"".formatted(id));
      }
      return this;
    }

    /** Parses a URL. Errors do not quote it, since it may contain a password. */
    private static URI uri(String id, String url) {
      try {
        return new URI(url);
      } catch (URISyntaxException e) {
        throw new IllegalArgumentException(
            "malformed repository URL: %s at index %s (repository \"%s\")"
                .formatted(e.getReason(), e.getIndex(), id));
      }
    }

    /** Reads these settings, and a settings-security.xml beside them, instead of Maven's own. */
    public Builder settings(Path file) {
      settings = file;
      return this;
    }

    /** Keeps files in this folder, instead of the one that the settings name. */
    public Builder localRepository(Path folder) {
      localRepository = folder;
      return this;
    }

    /**
     * Sets whether to use only the local repository. Otherwise a cached snapshot is an error if the
     * repository that it came from cannot be asked for a newer build.
     */
    public Builder offline(boolean value) {
      offline = value;
      return this;
    }

    /** Allows tests and libraries that are snapshots. */
    public Builder snapshots(boolean value) {
      snapshots = value;
      return this;
    }

    /**
     * Allows tests of a group, and of the groups below it; their libraries may be from any group.
     */
    public Builder allow(String group) {
      allowed.add(group);
      return this;
    }

    /** Allows tests of any group. */
    public Builder allowAll() {
      all = true;
      return this;
    }

    /**
     * Sets the read timeout, 30 s by default. The connect timeout is the same, capped at 10 s.
     *
     * @throws IllegalArgumentException unless it is from 1 ms to 1 day
     */
    public Builder timeout(Duration max) {
      timeout = checked("timeout", max);
      return this;
    }

    /**
     * Sets the total time limit for a resolution, 10 min by default.
     *
     * @throws IllegalArgumentException unless it is from 1 ms to 1 day
     */
    public Builder deadline(Duration max) {
      deadline = checked("deadline", max);
      return this;
    }

    /**
     * Sets the total download limit for a resolution, 1 GB by default.
     *
     * @throws IllegalArgumentException unless it is at least 1
     */
    public Builder maxBytes(long bytes) {
      if (bytes < 1) {
        throw new IllegalArgumentException("maxBytes must be >= 1, was " + bytes);
      }
      maxBytes = bytes;
      return this;
    }

    /**
     * Sets a listener for progress lines, at most four a second. It is called on the resolver's
     * threads, one at a time.
     */
    public Builder progress(Consumer<String> lines) {
      progress = lines;
      return this;
    }

    Builder clock(Clock other) {
      clock = other;
      return this;
    }

    private static Duration checked(String what, Duration value) {
      if (value.toMillis() < 1 || value.compareTo(Duration.ofDays(1)) > 0) {
        throw new IllegalArgumentException(
            "%s must be from 1 ms to 1 day, was %s".formatted(what, value));
      }
      return value;
    }

    /** Returns the loader. */
    public MavenLoader build() {
      return new MavenLoader(
          MavenLoaderSettingsBuilder.builder()
              .repositories(Collections.unmodifiableMap(new LinkedHashMap<>(repositories)))
              .settings(Optional.ofNullable(settings))
              .localRepository(Optional.ofNullable(localRepository))
              .offline(offline)
              .snapshots(snapshots)
              .allowed(List.copyOf(allowed))
              .all(all)
              .timeout(timeout)
              .deadline(deadline)
              .maxBytes(maxBytes)
              .progress(progress)
              .clock(clock)
              .build());
    }
  }
}
