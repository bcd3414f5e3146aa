/** Terraform's plug-in protocols 5 and 6, over gRPC on a Unix socket. */
@NullMarked
package io.skep.plans.provider.grpc;

import org.jspecify.annotations.NullMarked;
