/** The checks of {@code orca doctor} and their findings. */
@NullMarked
package io.orcastrike.cli.doctor;

import org.jspecify.annotations.NullMarked;
