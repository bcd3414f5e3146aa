/**
 * The driver for Amazon EC2. {@link io.skep.drivers.aws.AwsDriver} and the classes that read its settings do not load
 * the AWS SDK. Only {@link io.skep.drivers.aws.Ec2Hosts} and the classes it uses do.
 */
@NullMarked
package io.skep.drivers.aws;

import org.jspecify.annotations.NullMarked;
