/** The kinds of host setting, one class each. {@link io.skep.provision.setting.kind.SettingKinds} lists them. */
@NullMarked
package io.skep.provision.setting.kind;

import org.jspecify.annotations.NullMarked;
