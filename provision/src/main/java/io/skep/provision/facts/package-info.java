/**
 * Collects the facts that skep needs before it provisions a host. One command reads them, and parsing has no side
 * effects.
 */
@NullMarked
package io.skep.provision.facts;

import org.jspecify.annotations.NullMarked;
