/** IP address ranges. They are part of the HCL library because its {@code cidr*} functions need them. */
@NullMarked
package io.skep.plans.hcl.net;

import org.jspecify.annotations.NullMarked;
