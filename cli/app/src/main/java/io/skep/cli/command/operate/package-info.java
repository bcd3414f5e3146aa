/** Commands that operate a running cluster: drain, power, rebalance, backup and disaster recovery. */
@NullMarked
package io.skep.cli.command.operate;

import org.jspecify.annotations.NullMarked;
