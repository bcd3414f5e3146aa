/** The topology language: variables, modules, lifecycle blocks and the errors in them. */
@NullMarked
package io.skep.cli.scenarios.language;

import org.jspecify.annotations.NullMarked;
