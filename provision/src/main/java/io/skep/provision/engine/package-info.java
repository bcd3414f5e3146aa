/**
 * The Docker Engine resource: its block, validation, refresh and planning. Engines are installed, configured and
 * preloaded with images over SSH. Commands are values, their output is parsed without side effects, and every step is
 * idempotent.
 */
@NullMarked
package io.skep.provision.engine;

import org.jspecify.annotations.NullMarked;
