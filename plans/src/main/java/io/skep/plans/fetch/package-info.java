/** Fetches modules from Git repositories and registries, and pins them, for {@code skep init}. */
@NullMarked
package io.skep.plans.fetch;

import org.jspecify.annotations.NullMarked;
