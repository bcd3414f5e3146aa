/**
 * The {@code lab} driver. Its hosts are containers that run systemd and sshd on a Docker Engine, managed through the
 * docker CLI.
 */
@NullMarked
package io.skep.drivers.lab;

import org.jspecify.annotations.NullMarked;
