/** Builds missing image archives on the machine that runs skep, and reads which images they contain. */
@NullMarked
package io.skep.provision.archive;

import org.jspecify.annotations.NullMarked;
