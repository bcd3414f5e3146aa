/**
 * Runs commands, transfers files and opens socket streams on hosts over SSH. The entry point is {@link
 * io.skep.provision.ssh.SshConnections}. Host key verification and login are in {@code auth}, and connection management
 * is in {@code transport}. Only these packages use SSHJ.
 */
@NullMarked
package io.skep.provision.ssh;

import org.jspecify.annotations.NullMarked;
