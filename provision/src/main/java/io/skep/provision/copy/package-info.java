/** Copies files between the local machine and hosts, and from one host to another. */
@NullMarked
package io.skep.provision.copy;

import org.jspecify.annotations.NullMarked;
