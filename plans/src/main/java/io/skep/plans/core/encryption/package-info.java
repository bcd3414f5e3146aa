/**
 * Encrypts states, journals and saved plans. Each file has its own data key (AES-256-GCM), which is wrapped by a key
 * from a passphrase or a key program. This package only transforms text; it does not store it.
 */
@NullMarked
package io.skep.plans.core.encryption;

import org.jspecify.annotations.NullMarked;
