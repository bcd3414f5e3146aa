/** Orders and checks the changes of services, and of the networks, secrets and configs that they use. */
@NullMarked
package io.skep.swarm.service.rules;

import org.jspecify.annotations.NullMarked;
