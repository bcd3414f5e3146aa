/**
 * What a kind of host setting is made of. Its script reports facts, its class decides from them, and the host carries out the
 * resulting actions as one transaction.
 */
@NullMarked
package io.skep.provision.setting.core;

import org.jspecify.annotations.NullMarked;
