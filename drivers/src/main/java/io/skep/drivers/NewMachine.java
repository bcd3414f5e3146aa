package io.skep.drivers;

import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * A machine that a plan creates.
 *
 * @param site has the machine's settings, without those that are sensitive or not known yet
 * @param predecessor the known settings of the machine of the same driver that is deleted before this one is created,
 *     and whose share of a quota is therefore free by then
 */
public record NewMachine(Site site, HostTag tag, Optional<Entries> predecessor) {}
