/** Images: building, copying, preloading and bundling them. */
@NullMarked
package io.skep.cli.scenarios.images;

import org.jspecify.annotations.NullMarked;
