/** Terraform providers together with real hosts. */
@NullMarked
package io.skep.cli.acceptance.providers;

import org.jspecify.annotations.NullMarked;
