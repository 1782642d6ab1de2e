package io.orcastrike.importer.internal.read;

import java.util.List;
import java.util.OptionalInt;

/**
 * What a curl command asks of the client.
 *
 * @param redirects how many to follow; empty: as many as the client does by default
 * @param trustsAll whether any certificate is accepted
 * @param addresses host names, each with the address to use for it
 */
public record CurlSettings(OptionalInt redirects, boolean trustsAll, List<Field> addresses) {}
