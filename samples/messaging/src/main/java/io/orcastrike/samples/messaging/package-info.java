/** Load tests that time an order until its confirmation, through Kafka and over JMS. */
@NullMarked
package io.orcastrike.samples.messaging;

import org.jspecify.annotations.NullMarked;
