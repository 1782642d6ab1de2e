/** Pages and their forms, by the HTML standard. */
@NullMarked
package io.orcastrike.http.internal.html;

import org.jspecify.annotations.NullMarked;
