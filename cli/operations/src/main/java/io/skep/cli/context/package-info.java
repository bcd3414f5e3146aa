/** The context that every command runs in: streams, environment, working directory, workspace and backend. */
@NullMarked
package io.skep.cli.context;

import org.jspecify.annotations.NullMarked;
