/** Classes that configure the Java runtime bundled in skep's packages. */
@NullMarked
package io.skep.cli.runtime;

import org.jspecify.annotations.NullMarked;
