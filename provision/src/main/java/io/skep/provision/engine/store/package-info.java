/** Where an engine keeps its images: in the classic store under its data root, or in containerd's. */
@NullMarked
package io.skep.provision.engine.store;

import org.jspecify.annotations.NullMarked;
