/**
 * Shared support for state backends that are reached over a network. A backend must guarantee that when two clients
 * create the same entry, only one succeeds. The implementations are in the sibling packages.
 */
@NullMarked
package io.skep.plans.backends.remote;

import org.jspecify.annotations.NullMarked;
