/** Secrets, configs and sensitive values. */
@NullMarked
package io.skep.cli.scenarios.secrets;

import org.jspecify.annotations.NullMarked;
