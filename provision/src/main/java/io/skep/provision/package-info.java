/**
 * Provisions a single host over SSH: connections, host facts, Docker Engine and image archives. {@link
 * io.skep.provision.ProvisionTypes} lists the resource types.
 */
@NullMarked
package io.skep.provision;

import org.jspecify.annotations.NullMarked;
