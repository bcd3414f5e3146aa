/** The drivers against a real OpenStack, which {@code bin/openstack.sh} runs. */
@NullMarked
package io.skep.cli.acceptance.openstack;

import org.jspecify.annotations.NullMarked;
