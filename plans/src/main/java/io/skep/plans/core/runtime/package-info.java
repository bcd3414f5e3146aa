/** What a refresh and an apply share while they run: events, stop requests, outputs and redaction. */
@NullMarked
package io.skep.plans.core.runtime;

import org.jspecify.annotations.NullMarked;
