/** Keeps the values that a rollback has taken back, while every other edit applies. */
@NullMarked
package io.skep.swarm.service.hold;

import org.jspecify.annotations.NullMarked;
