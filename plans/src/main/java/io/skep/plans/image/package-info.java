/** Compares the images in an archive with those of an engine, for the modules that load archives. */
@NullMarked
package io.skep.plans.image;

import org.jspecify.annotations.NullMarked;
