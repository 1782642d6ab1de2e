/** A call: the exchanges that wrap a request, and the step that measures them. */
@NullMarked
package io.orcastrike.http.internal.call;

import org.jspecify.annotations.NullMarked;
