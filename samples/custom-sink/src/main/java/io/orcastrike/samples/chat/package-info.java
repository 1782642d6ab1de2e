/** Posts the outcome of a run to a chat. */
@NullMarked
package io.orcastrike.samples.chat;

import org.jspecify.annotations.NullMarked;
