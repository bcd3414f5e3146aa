package io.skep.swarm.stack;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.compose.VariableUses;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses to take a deployed value from a service only because its variable or its env file is missing on this machine, as in a
 * fresh clone. A variable with a default that was deleted from an env file is an ordinary edit. Also refuses to replace
 * deployed values with those of a workspace's own env file, if the service is older than the reading of such files.
 */
public final class LostValues implements PlanCheck {
    private static final int MAX_NAMES = 8;

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> hazards = new ArrayList<>();
        List<Address> services = new ArrayList<>();
        Set<String> lost = new TreeSet<>();
        Set<String> missingFiles = new TreeSet<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            Entries spec = context.spec(service).orElse(Entries.NONE);
            if (!context.change(service).builds() || !spec.entries().containsKey(OutsideValues.ATTRIBUTE)) {
                continue;
            }
            OutsideValues here = OutsideValues.in(spec);
            Entries stored = context.storedSpec(service);
            boolean hasNoNote = !stored.entries().isEmpty() && !stored.entries().containsKey(OutsideValues.ATTRIBUTE);
            if (hasNoNote && !here.workspaceFiles().isEmpty()) {
                hazards.add(firstReading(service, here.workspaceFiles()));
            }
            List<String> found = lostSources(OutsideValues.in(stored), here);
            if (found.isEmpty()) {
                found = emptiedVariables(context.change(service), here);
            }
            if (!found.isEmpty()) {
                services.add(service);
                lost.addAll(found);
                missingFiles.addAll(here.missingFiles());
            }
        }
        if (!services.isEmpty()) {
            hazards.add(hazard(services, lost, missingFiles));
        }
        return hazards;
    }

    private static Diagnostic firstReading(Address service, List<String> files) {
        return TopologyWarnings.WORKSPACE_FILE_NEWLY_READ
                .about(
                        service,
                        "The plan takes values from " + Wording.list(files, MAX_NAMES)
                                + ", which skep did not read by itself when the stack was deployed.")
                .withHint("Check the changed variables. If they are not this workspace's, rename the file.");
    }

    private static List<String> lostSources(OutsideValues deployed, OutsideValues here) {
        List<String> lost = new ArrayList<>();
        deployed.supplied().forEach((name, origin) -> {
            boolean lacksOrigin =
                    origin.equals(VariableUses.SHELL) || here.missingFiles().contains(origin);
            boolean getsSharedValue = deployed.workspaceFiles().contains(origin)
                    && lacksOrigin
                    && !here.supplied().getOrDefault(name, VariableUses.SHELL).equals(VariableUses.SHELL);
            if (here.unset().contains(name) || (lacksOrigin && here.defaulted().contains(name)) || getsSharedValue) {
                lost.add(name);
            }
        });
        deployed.files().stream()
                .filter(here.missingFiles()::contains)
                .forEach(path -> lost.add("the variables in " + path));
        return lost;
    }

    /** The state does not know a variable that the service has not had a release with, but the swarm has the value. */
    private static List<String> emptiedVariables(Change change, OutsideValues here) {
        if (here.incomplete().isEmpty() || change.valuesBefore().isEmpty()) {
            return List.of();
        }
        Map<String, String> before =
                ServiceSpec.of(change.valuesBefore().orElseThrow()).env().known();
        ServiceSpec after = ServiceSpec.of(change.valuesAfter().orElseThrow());
        return here.incomplete().stream()
                .filter(name -> after.env().isComplete() || after.env().known().containsKey(name))
                .filter(name -> isShortened(
                        before.getOrDefault(name, ""), after.env().known().getOrDefault(name, "")))
                .toList();
    }

    /** Returns whether a text is what remains of another after parts of it have been cut out. */
    private static boolean isShortened(String whole, String rest) {
        int position = 0;
        for (int index = 0; index < rest.length(); index++) {
            position = whole.indexOf(rest.charAt(index), position) + 1;
            if (position == 0) {
                return false;
            }
        }
        return rest.length() < whole.length();
    }

    private static Diagnostic hazard(List<Address> services, Set<String> lost, Set<String> missingFiles) {
        String names = Wording.list(services.stream().map(Address::toString).toList(), MAX_NAMES);
        String files = missingFiles.isEmpty() ? "the env file" : Wording.list(missingFiles, MAX_NAMES);
        return StackWarnings.DEPLOYED_VALUE_LOST
                .about(
                        services,
                        "The plan would take the deployed value of " + Wording.list(lost, MAX_NAMES) + " from " + names
                                + ", because it is not set on this machine.")
                .withHint(
                        "Copy " + files + " from where the stack was deployed, or set the variables in the environment."
                                + " To clear a variable, or to use its default, set it to the empty string.");
    }
}
