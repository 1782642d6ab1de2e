/**
 * Renders a run as one self-contained HTML page, readable without network, server or scripts. The
 * same page shows a run live.
 */
@NullMarked
package io.orcastrike.report.internal.html;

import org.jspecify.annotations.NullMarked;
