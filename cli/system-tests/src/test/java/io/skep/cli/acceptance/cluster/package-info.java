/** Real swarms: their nodes, certificates, adoption and recovery. */
@NullMarked
package io.skep.cli.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
