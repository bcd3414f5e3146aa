/** Reads existing machines from Ansible inventories and Vagrant, and writes host blocks for them. */
@NullMarked
package io.skep.drivers.generic.inventory;

import org.jspecify.annotations.NullMarked;
