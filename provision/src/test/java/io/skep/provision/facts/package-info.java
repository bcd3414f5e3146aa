/** Tests for collecting host facts. */
@NullMarked
package io.skep.provision.facts;

import org.jspecify.annotations.NullMarked;
