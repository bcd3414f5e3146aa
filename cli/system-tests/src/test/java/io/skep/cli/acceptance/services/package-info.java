/** Services, stacks, networks, secrets and images on real swarms. */
@NullMarked
package io.skep.cli.acceptance.services;

import org.jspecify.annotations.NullMarked;
