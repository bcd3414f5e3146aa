/** What the Java runtime in the packages of skep is configured with. */
@NullMarked
package io.skep.cli.runtime;

import org.jspecify.annotations.NullMarked;
