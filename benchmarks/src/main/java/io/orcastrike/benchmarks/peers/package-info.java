/**
 * The comparison of Orca with its peers: the targets, and the program that runs everybody in turn.
 *
 * <p>The package has more than 32 files, because it is one program with a small class for each
 * question. Begin at {@link PeerComparison}.
 */
@NullMarked
package io.orcastrike.benchmarks.peers;

import org.jspecify.annotations.NullMarked;
