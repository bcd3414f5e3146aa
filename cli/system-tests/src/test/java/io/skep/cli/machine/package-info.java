/** Tests that Docker Machine's commands behave as scripts expect. */
@NullMarked
package io.skep.cli.machine;

import org.jspecify.annotations.NullMarked;
