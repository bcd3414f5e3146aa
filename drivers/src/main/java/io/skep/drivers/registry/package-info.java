/** The list of built-in drivers, and the loading of drivers from directories of jars. */
@NullMarked
package io.skep.drivers.registry;

import org.jspecify.annotations.NullMarked;
