/** The client of the S3 state backend, for Amazon S3 and any compatible server that honors {@code If-None-Match}. */
@NullMarked
package io.skep.drivers.aws.s3;

import org.jspecify.annotations.NullMarked;
