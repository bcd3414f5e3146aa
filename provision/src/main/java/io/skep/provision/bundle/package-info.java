/**
 * Creates and reads bundles. A bundle is a single file with everything that air-gapped hosts need. It is created on a
 * machine with network access and read on the machine that provisions the hosts.
 */
@NullMarked
package io.skep.provision.bundle;

import org.jspecify.annotations.NullMarked;
