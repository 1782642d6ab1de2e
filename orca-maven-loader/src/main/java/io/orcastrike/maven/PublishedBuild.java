package io.orcastrike.maven;

import io.orcastrike.api.Experimental;
import java.time.Instant;

/**
 * One build of a test in a repository.
 *
 * @param coordinates with the timestamp of a deployed snapshot as the version
 * @param time that timestamp, or else the modification time of the jar in the local repository
 */
@Experimental
public record PublishedBuild(Coordinates coordinates, Instant time) {}
