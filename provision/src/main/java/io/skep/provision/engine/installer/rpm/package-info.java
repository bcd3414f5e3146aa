/** Docker Engine on systems with dnf or yum: from their own packages, or from Docker's where they have none. */
@NullMarked
package io.skep.provision.engine.installer.rpm;

import org.jspecify.annotations.NullMarked;
