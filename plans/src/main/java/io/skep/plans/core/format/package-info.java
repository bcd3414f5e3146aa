/**
 * The stored form of values, resources, changes and steps, shared by the state, the journal and saved plans. It is
 * lossless and deterministic, and never includes the content of a secret.
 */
@NullMarked
package io.skep.plans.core.format;

import org.jspecify.annotations.NullMarked;
