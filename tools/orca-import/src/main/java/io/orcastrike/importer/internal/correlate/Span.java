package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.read.Field;

/**
 * A value within a text.
 *
 * @param to exclusive
 */
record Span(Field field, int from, int to) {}
