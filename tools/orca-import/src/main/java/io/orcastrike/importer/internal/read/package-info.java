/** Reads HAR files and curl commands, and selects the requests that a test must repeat. */
@NullMarked
package io.orcastrike.importer.internal.read;

import org.jspecify.annotations.NullMarked;
