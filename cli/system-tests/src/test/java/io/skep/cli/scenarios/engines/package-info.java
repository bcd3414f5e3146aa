/** Docker Engine: its installation, configuration, TLS and upgrades. */
@NullMarked
package io.skep.cli.scenarios.engines;

import org.jspecify.annotations.NullMarked;
