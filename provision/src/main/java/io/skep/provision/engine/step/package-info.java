/** The steps that install, configure, patch and remove engines. */
@NullMarked
package io.skep.provision.engine.step;

import org.jspecify.annotations.NullMarked;
