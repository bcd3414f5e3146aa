/** Host settings: files, packages, the firewall, timers and patches. */
@NullMarked
package io.skep.cli.scenarios.settings;

import org.jspecify.annotations.NullMarked;
