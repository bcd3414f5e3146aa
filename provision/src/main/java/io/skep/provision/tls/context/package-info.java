/** Finds the engines that have TLS enabled, and keeps Docker contexts for them. */
@NullMarked
package io.skep.provision.tls.context;

import org.jspecify.annotations.NullMarked;
