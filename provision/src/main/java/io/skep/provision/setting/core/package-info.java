/**
 * What a kind of host setting is made of. Its script reports facts, its class decides from them, and the host carries out the
 * resulting actions as one transaction.
 *
 * <p>The terms, for the block {@code file "motd" { path = "/etc/motd" ... }}:
 *
 * <ul>
 *   <li>A <b>claim</b> is something that the setting manages: here {@code /etc/motd}. A package block has one for each package.
 *   <li>A <b>record</b> is the host's memory of a claim, a directory below {@code /var/lib/skep/settings}. Its files are
 *       <b>notes</b>: here {@code earlier} is the file that was there before skep. See {@link UndoRecord}.
 *   <li>A <b>query</b> is a list of shell functions that only read, such as {@code say_fingerprint /etc/motd}. They print
 *       <b>facts</b>. See {@link SettingFacts}.
 *   <li>An <b>action</b> is a shell function that changes the host, such as {@code install_file}. See {@link SettingChange}.
 *   <li>A <b>trial</b> is a change that the host reverts unless skep can log in again. See {@link LockoutGuard}.
 *   <li>A <b>thing</b> is a noun and a name, such as {@code path /etc/motd} or {@code user ann}. Settings compare things to find
 *       conflicts, and to see whether one block provides what another block needs.
 * </ul>
 */
@NullMarked
package io.skep.provision.setting.core;

import org.jspecify.annotations.NullMarked;
