/** What the steps check, choose and save before they install or configure an engine. */
@NullMarked
package io.skep.provision.engine.step.prepare;

import org.jspecify.annotations.NullMarked;
