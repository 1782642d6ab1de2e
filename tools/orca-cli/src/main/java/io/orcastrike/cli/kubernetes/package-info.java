/** Runs load tests in a Kubernetes cluster and manages their objects. */
@NullMarked
package io.orcastrike.cli.kubernetes;

import org.jspecify.annotations.NullMarked;
