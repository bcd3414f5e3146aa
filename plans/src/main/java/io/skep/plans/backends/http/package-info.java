/**
 * The HTTP state backend. It stores a state as one document on a server that implements Terraform's HTTP backend
 * protocol.
 */
@NullMarked
package io.skep.plans.backends.http;

import org.jspecify.annotations.NullMarked;
