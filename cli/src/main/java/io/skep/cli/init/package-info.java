/**
 * Writes an initial topology, either from a bundled example or for existing machines. The machines come from the
 * command line, from Vagrant or from an Ansible inventory.
 */
@NullMarked
package io.skep.cli.init;

import org.jspecify.annotations.NullMarked;
