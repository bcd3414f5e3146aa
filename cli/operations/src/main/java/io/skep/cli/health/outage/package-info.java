/** What a host that does not answer takes down with it, and how to go on without it. */
@NullMarked
package io.skep.cli.health.outage;

import org.jspecify.annotations.NullMarked;
