/** Terraform's resources, data sources and provider configurations as kinds of resource. */
@NullMarked
package io.skep.plans.provider;

import org.jspecify.annotations.NullMarked;
