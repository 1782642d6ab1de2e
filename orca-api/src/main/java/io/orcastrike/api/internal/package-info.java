/** Code shared by Orca's modules, not for use in load tests. It may change in any release. */
@NullMarked
package io.orcastrike.api.internal;

import org.jspecify.annotations.NullMarked;
