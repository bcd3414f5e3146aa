/** The local backend, which stores snapshots, journals and locks as files on the machine that runs skep. */
@NullMarked
package io.skep.plans.backends.local;

import org.jspecify.annotations.NullMarked;
