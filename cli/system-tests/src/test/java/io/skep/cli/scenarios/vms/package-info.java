/** Hosts on virtual machines that a Terraform provider creates. */
@NullMarked
package io.skep.cli.scenarios.vms;

import org.jspecify.annotations.NullMarked;
