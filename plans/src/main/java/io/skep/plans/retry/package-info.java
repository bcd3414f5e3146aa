/** Retrying and polling. Depends on no other part of skep. */
@NullMarked
package io.skep.plans.retry;

import org.jspecify.annotations.NullMarked;
