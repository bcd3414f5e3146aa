package io.skep.swarm.stack.adapt;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.HclLiterals;
import io.skep.swarm.compose.ShortVolume;

/**
 * A local path that a service mounts, and for which the {@code adapt} block names no place.
 *
 * @param source its key in {@code directories}
 * @param place what suits its content on this machine: a volume's key, or a path on a host
 * @param location the first mount
 */
public record UnrecordedDirectory(String source, String place, String service, SourceRange location) {

    Diagnostic error(Address stack) {
        String entry = "Add `" + HclLiterals.string(source) + " = " + HclLiterals.string(place)
                + "` to `directories = { ... }` in the stack's adapt block";
        String hint = ShortVolume.isAbsolute(place)
                ? entry + ". Copy what it holds to that path on one host, and give that host's swarm block `labels = { "
                        + DataGroup.filesLabel(stack.name()) + " = \"true\" }`."
                : entry + ", and declare the volume: `volume \"" + place + "\" { name = stack." + stack.name()
                        + ".volumes." + place + ".name  host = host.NAME }`. It starts empty, so if " + source
                        + " should hold files, restore them instead.";
        return Diagnostic.error(
                        "Directory has no place in the swarm",
                        service + " mounts " + source
                                + ", which the nodes do not have. The stack must say where that data is kept.",
                        location)
                .withHint(hint);
    }
}
