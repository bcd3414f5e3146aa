/**
 * Source files, positions and ranges, and the reading and decoding of files that users write. The digests and the
 * wording that all modules share are here because the HCL library needs them too. The syntax tree, the parsers and the
 * diagnostics are in the subpackages of {@code io.skep.plans.hcl}. This package depends on none of them.
 */
@NullMarked
package io.skep.plans.text;

import org.jspecify.annotations.NullMarked;
