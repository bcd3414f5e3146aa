/** The objects that providers manage: how they are configured, proposed, compared, shown and stored. Nothing here calls a provider. */
@NullMarked
package io.skep.plans.provider.object;

import org.jspecify.annotations.NullMarked;
