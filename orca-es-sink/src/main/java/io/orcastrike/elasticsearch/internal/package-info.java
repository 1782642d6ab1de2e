/** The names that the sink and the dashboards share. */
@NullMarked
package io.orcastrike.elasticsearch.internal;

import org.jspecify.annotations.NullMarked;
