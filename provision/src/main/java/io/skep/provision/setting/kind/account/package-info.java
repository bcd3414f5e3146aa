/** The host settings for users and groups. */
@NullMarked
package io.skep.provision.setting.kind.account;

import org.jspecify.annotations.NullMarked;
