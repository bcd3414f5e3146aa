/** The states of Terraform and OpenTofu: finding and reading one, taking its objects over, and writing one for the way back. */
@NullMarked
package io.skep.plans.provider.terraform;

import org.jspecify.annotations.NullMarked;
