/** What skep asks of a Terraform provider, and the schemas of the values that they exchange. */
@NullMarked
package io.skep.plans.provider.protocol;

import org.jspecify.annotations.NullMarked;
