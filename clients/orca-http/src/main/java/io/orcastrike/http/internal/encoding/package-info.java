/** URLs, header fields, forms and bodies as they are written in HTTP. */
@NullMarked
package io.orcastrike.http.internal.encoding;

import org.jspecify.annotations.NullMarked;
