/** Dashboards for Kibana, which are in a file beside these classes, and their import. */
@NullMarked
package io.orcastrike.elasticsearch.internal.kibana;

import org.jspecify.annotations.NullMarked;
