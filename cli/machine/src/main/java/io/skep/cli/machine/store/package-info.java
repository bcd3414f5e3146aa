/**
 * Reads and writes Docker Machine's store of machines and certificates, in a format that both skep and Docker Machine
 * understand.
 */
@NullMarked
package io.skep.cli.machine.store;

import org.jspecify.annotations.NullMarked;
