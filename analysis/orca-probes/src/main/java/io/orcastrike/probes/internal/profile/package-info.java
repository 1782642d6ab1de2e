/** What a probe reports of a JVM's request threads, and the bounded history of those dumps. */
@NullMarked
package io.orcastrike.probes.internal.profile;

import org.jspecify.annotations.NullMarked;
