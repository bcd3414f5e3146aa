/**
 * The entry point of {@code skep machine}, and of skep when it is invoked as {@code docker-machine}. It provides Docker
 * Machine's commands, flags, output and exit codes, and keeps machines in Docker Machine's storage directory (the
 * store). A command provisions a host by planning and applying a topology that contains only that host.
 */
@NullMarked
package io.skep.cli.machine;

import org.jspecify.annotations.NullMarked;
