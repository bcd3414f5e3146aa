/** Recognizes built images and those of archives, for the modules that load them into engines. */
@NullMarked
package io.skep.plans.image;

import org.jspecify.annotations.NullMarked;
