/** Plan warnings about engines. */
@NullMarked
package io.skep.provision.engine.rules;

import org.jspecify.annotations.NullMarked;
