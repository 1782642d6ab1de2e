/** Dashboards for Kibana and Grafana, which are files beside these classes, and their import. */
@NullMarked
package io.orcastrike.elasticsearch.internal.kibana;

import org.jspecify.annotations.NullMarked;
