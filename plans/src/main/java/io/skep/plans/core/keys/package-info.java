/** The keys that skep generated, as local files and as the encrypted document that is stored beside a state. */
@NullMarked
package io.skep.plans.core.keys;

import org.jspecify.annotations.NullMarked;
