/** What Orca's modules share, and tests do not use. It may change in any release. */
@NullMarked
package io.orcastrike.api.internal;

import org.jspecify.annotations.NullMarked;
