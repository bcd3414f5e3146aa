/** The public API for running skep commands in tests against an in-memory fleet of hosts, engines and swarms. */
@NullMarked
package io.skep.cli.simulated;

import org.jspecify.annotations.NullMarked;
