/** Decides where a test gets each recorded value from: a response, a secret, or its source. */
@NullMarked
package io.orcastrike.importer.internal.correlate;

import org.jspecify.annotations.NullMarked;
