/** Evaluates the controls of the CIS Docker Benchmark against data that one read-only command collects from a host. */
@NullMarked
package io.skep.provision.audit;

import org.jspecify.annotations.NullMarked;
