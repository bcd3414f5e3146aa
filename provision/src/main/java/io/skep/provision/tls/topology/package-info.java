/** The {@code tls} block, and the checks of its keys and certificates against a whole plan or state. */
@NullMarked
package io.skep.provision.tls.topology;

import org.jspecify.annotations.NullMarked;
