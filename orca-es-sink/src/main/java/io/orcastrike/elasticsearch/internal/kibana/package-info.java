/** Imports the Kibana dashboards, which are a resource of this package. */
@NullMarked
package io.orcastrike.elasticsearch.internal.kibana;

import org.jspecify.annotations.NullMarked;
