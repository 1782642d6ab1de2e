/** Maven goals that run Orca's command line in a separate JVM. They load no other Orca class. */
@NullMarked
package io.orcastrike.plugin;

import org.jspecify.annotations.NullMarked;
