/** An in-memory host for testing code that changes hosts. */
@NullMarked
package io.skep.provision.fake;

import org.jspecify.annotations.NullMarked;
