/** The main workflow: init, validate, plan, apply and destroy. */
@NullMarked
package io.skep.cli.command.workflow;

import org.jspecify.annotations.NullMarked;
