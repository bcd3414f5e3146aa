/** Finds the AWS credentials and the default region, for everything in skep that talks to AWS. */
@NullMarked
package io.skep.drivers.aws.credentials;

import org.jspecify.annotations.NullMarked;
