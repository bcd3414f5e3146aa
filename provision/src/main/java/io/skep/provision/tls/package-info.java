/**
 * Manages a topology's TLS certificates: the CA, server certificates and client certificates. Issuing and checking
 * perform no I/O. The steps in this package write files on the machine that runs skep; the engine's steps install
 * certificates on the hosts.
 */
@NullMarked
package io.skep.provision.tls;

import org.jspecify.annotations.NullMarked;
