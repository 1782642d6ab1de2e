/** HTTP steps for load tests: plain blocking calls inside an iteration, timed phase by phase. */
@NullMarked
package io.orcastrike.http;

import org.jspecify.annotations.NullMarked;
