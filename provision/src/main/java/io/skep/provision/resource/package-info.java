/** What the kinds of resource that live on one host have in common. */
@NullMarked
package io.skep.provision.resource;

import org.jspecify.annotations.NullMarked;
