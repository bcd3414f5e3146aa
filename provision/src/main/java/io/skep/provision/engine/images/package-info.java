/** Reads which images an engine has, and which tags the archives that it preloads take from each other. */
@NullMarked
package io.skep.provision.engine.images;

import org.jspecify.annotations.NullMarked;
