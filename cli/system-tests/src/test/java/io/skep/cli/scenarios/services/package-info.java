/** Services, their rollouts and their networks. */
@NullMarked
package io.skep.cli.scenarios.services;

import org.jspecify.annotations.NullMarked;
