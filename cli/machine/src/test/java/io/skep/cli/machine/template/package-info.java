/** Tests that templates render the same output as in Go. */
@NullMarked
package io.skep.cli.machine.template;

import org.jspecify.annotations.NullMarked;
