package io.skep.cli.adopt;

import static io.skep.cli.adopt.AdoptReport.section;

import io.skep.cli.takeover.SwarmFiles;
import io.skep.cli.takeover.VmHostBlocks;
import io.skep.plans.provider.terraform.Retirement;
import io.skep.plans.provider.terraform.TerraformState;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Collects and renders the summary that {@code skep adopt -terraform} prints. Not thread-safe. */
public final class TakeoverReport {

    private static final int MAX_LISTED = 10;

    private final List<String> matches = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> beforeReplacement = new ArrayList<>();
    private String swarm = "";

    public void addNotes(List<String> more) {
        notes.addAll(more);
    }

    public void addMatches(VmHostBlocks blocks, List<Address> vms, List<String> engineSettings) {
        int width = blocks.hosts().values().stream()
                .mapToInt(match -> match.node().hostname().length())
                .max()
                .orElse(1);
        blocks.hosts()
                .forEach((host, match) -> matches.add(("%-" + width + "s  %-15s  %s  ->  %s")
                        .formatted(
                                match.node().hostname(),
                                match.addresses().getFirst(),
                                match.resource().map(Address::toString).orElse("(no resource)"),
                                host)));
        Set<Address> others = new TreeSet<>(vms);
        List<Address> matched = blocks.hosts().values().stream()
                .flatMap(match -> match.resource().stream())
                .toList();
        matched.forEach(others::remove);
        blocks.jump().ifPresent(jump -> {
            others.remove(jump.vm());
            notes.add("The jump host is " + jump.vm() + ", and is now " + jump.host() + ".");
        });
        if (!matched.isEmpty()) {
            beforeReplacement.add(
                    "Say how a successor's host key gets known: with cloud_init, or with accept_new_host_key = true in the"
                            + " host's driver block.");
        }
        if (!others.isEmpty()) {
            notes.add("These are not hosts, so they change without a drain: " + Wording.list(others, MAX_LISTED) + ".");
        }
        beforeReplacement.addAll(blocks.notes());
        beforeReplacement.addAll(engineSettings);
    }

    /** Adds the lines only if this run has written the host blocks. */
    public void addBlocksWithoutVms(List<String> lines) {
        if (!matches.isEmpty()) {
            beforeReplacement.addAll(lines);
        }
    }

    public void addSwarm(SwarmFiles files) {
        swarm = "\n" + new AdoptReport(files).text();
    }

    /**
     * Returns the summary.
     *
     * @param isNew whether this run took the objects over
     * @param written whether each file that was written had existed
     * @param buildSteps a line for each provisioner or user data
     */
    public String text(
            TerraformState source,
            boolean isNew,
            SortedMap<String, Boolean> written,
            List<String> buildSteps,
            String program) {
        String objects = Wording.count(source.instances().size(), "object") + " of the Terraform state (serial "
                + source.serial() + ")";

        return (isNew ? "Took over the " + objects + "." : "skep has the " + objects + " already.")
                + " That state and the .tf files are unchanged.\n"
                + section(
                        "Files",
                        written.entrySet().stream()
                                .map(file -> (file.getValue() ? "edited " : "wrote  ") + file.getKey())
                                .toList())
                + section("Nodes", matches)
                + swarm
                + section(
                        "Remove these before a VM is replaced or added (a change that would run a provisioner is refused)",
                        buildSteps)
                + section("Before a VM is replaced or added", beforeReplacement)
                + section("Notes", notes)
                + section(
                                "Nothing was changed on any host. Next",
                                List.of(
                                        "1. " + program + " plan",
                                        "2. " + program + " apply",
                                        "3. " + Retirement.ADVICE))
                        .stripTrailing();
    }
}
