/** Renders plans and states, as text and in Terraform's JSON format. */
@NullMarked
package io.skep.cli.view.plan;

import org.jspecify.annotations.NullMarked;
