/** What tests on real hosts share: the lab, the installed skep, clients and probes. */
@NullMarked
package io.skep.cli.acceptance.harness;

import org.jspecify.annotations.NullMarked;
