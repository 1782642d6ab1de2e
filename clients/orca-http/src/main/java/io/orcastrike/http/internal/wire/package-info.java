/**
 * Low-level blocking HTTP/1.1 for virtual threads: limited connection pools, raw requests and
 * streamed responses. Test authors use {@code io.orcastrike.http} instead.
 */
@NullMarked
package io.orcastrike.http.internal.wire;

import org.jspecify.annotations.NullMarked;
