/** Host settings on real hosts. */
@NullMarked
package io.skep.cli.acceptance.settings;

import org.jspecify.annotations.NullMarked;
