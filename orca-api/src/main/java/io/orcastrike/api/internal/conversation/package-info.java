/** The rules of waiting and ending that sockets and streams share. */
@NullMarked
package io.orcastrike.api.internal.conversation;

import org.jspecify.annotations.NullMarked;
