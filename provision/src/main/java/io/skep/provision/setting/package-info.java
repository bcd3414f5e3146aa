/**
 * Plans and applies host settings, whatever their kind. A block becomes one resource per selected host. The sub-package {@code kind}
 * has the kinds, and {@code core} what they are made of.
 */
@NullMarked
package io.skep.provision.setting;

import org.jspecify.annotations.NullMarked;
