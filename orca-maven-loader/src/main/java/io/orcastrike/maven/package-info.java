/**
 * Loads tests by their Maven coordinates. {@link io.orcastrike.maven.MavenLoader} is the entry
 * point. Maven's own library reads all repositories, POMs and settings.
 */
@NullMarked
package io.orcastrike.maven;

import org.jspecify.annotations.NullMarked;
