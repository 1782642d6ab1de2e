/**
 * The API for writing protocol clients, reached through {@link
 * io.orcastrike.api.client.ClientIteration#of} and {@link
 * io.orcastrike.api.client.ClientContext#of}. A test that uses existing clients needs only {@link
 * io.orcastrike.api.client.Replies}, and only for messaging.
 */
@NullMarked
package io.orcastrike.api.client;

import org.jspecify.annotations.NullMarked;
