/** The {@code s3} backend's block. Its client uses the AWS SDK, and therefore ships with the {@code aws} driver. */
@NullMarked
package io.skep.plans.backends.s3;

import org.jspecify.annotations.NullMarked;
