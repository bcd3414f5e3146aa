/** Finds, verifies and installs the packages of Terraform providers. Only {@code skep init} uses the network. */
@NullMarked
package io.skep.plans.provider.install;

import org.jspecify.annotations.NullMarked;
