/** The {@code provider} driver, for machines that a Terraform provider creates, and the {@code cloud_init} resource for their keys. */
@NullMarked
package io.skep.drivers.provider;

import org.jspecify.annotations.NullMarked;
