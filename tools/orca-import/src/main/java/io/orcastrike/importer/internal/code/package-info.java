/** Java expressions, and the only code that turns recorded text into source. */
@NullMarked
package io.orcastrike.importer.internal.code;

import org.jspecify.annotations.NullMarked;
