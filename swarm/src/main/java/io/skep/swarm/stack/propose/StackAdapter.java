package io.skep.swarm.stack.propose;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import io.skep.swarm.stack.PasswordVariables;
import io.skep.swarm.stack.PasswordVariables.UnhiddenPassword;
import io.skep.swarm.stack.StackBlock;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.Equivalents;
import io.skep.swarm.stack.adapt.HostPorts;
import io.skep.swarm.stack.adapt.PublicPort;
import io.skep.swarm.stack.adapt.ServiceNote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Proposes a stack's {@code adapt} block for {@code skep init -compose}. It decides which ports a proxy serves and what
 * replaces each local directory. Then it loads the stack with those decisions, so that {@code init} never writes a
 * topology that does not load.
 */
public final class StackAdapter {
    private final ProjectLoader loader;
    private final ProposedVolumes volumes;
    private final ComposeProject project;
    private final ProjectSelection selection;

    private StackAdapter(ProjectLoader loader) {
        this.loader = loader;
        this.volumes = new ProposedVolumes(loader.load());
        this.project = volumes.project();
        this.selection = new ProjectSelection(project, loader.selected().envFiles());
    }

    /**
     * Fails with a {@link UserError} that names the cause if the project has no equivalent in a swarm.
     */
    public static AdaptedStack adapt(Beside files, List<String> paths, List<SiteRequest> sites) {
        return new StackAdapter(new ProjectLoader(files, new ProjectFinder(files).find(paths))).adapt(sites);
    }

    private AdaptedStack adapt(List<SiteRequest> requests) {
        ProposedSites sites = ProposedSites.of(project, requests);
        Diagnostics problems = new Diagnostics();
        List<String> hostPorts = HostPorts.propose(project, sites.proxied());
        Adaptation undecided =
                new Adaptation(Adaptation.NEWEST_VERSION, sites.proxied(), List.of(), hostPorts, Map.of(), Map.of());
        Equivalents equivalents = new Equivalents(project, undecided, true, Value.NOTHING, problems);
        equivalents.publicPorts().forEach(sites::requireFreeForProxy);
        new PortConflicts(project, hostPorts).check(equivalents.publicPorts(), problems);
        loader.requireNoErrors(project.reader().diagnostics(), problems);

        Map<String, String> directories = new LinkedHashMap<>();
        equivalents.unrecorded().forEach(directory -> directories.put(directory.source(), directory.place()));
        Adaptation adaptation = new Adaptation(
                Adaptation.NEWEST_VERSION,
                sites.proxied(),
                equivalents.unpublishedPorts(),
                hostPorts,
                directories,
                equivalents.checksumsOfCopies());
        Diagnostics remaining = new Diagnostics();
        List<Resource> resources = load(adaptation, remaining);
        loader.requireNoErrors(remaining);
        equivalents.adaptNames(() -> resources);

        return new AdaptedStack(
                project.name(),
                project.paths(),
                volumes.addTo(selection.attributes()),
                adaptation,
                sites.sites(),
                equivalents.publicPorts().stream()
                        .map(PublicPort::text)
                        .distinct()
                        .toList(),
                equivalents.meshServices(),
                equivalents.edgeServices(),
                equivalents.data(),
                notes(equivalents, sites, remaining),
                remaining.list().stream()
                        .map(ProjectLoader::describe)
                        .distinct()
                        .toList());
    }

    private List<GroupedNotes> notes(Equivalents equivalents, ProposedSites sites, Diagnostics warnings) {
        List<ServiceNote> ofServices = Stream.of(
                        selection.skippedServiceNotes(), equivalents.notes(), volumes.notes(), sites.localUrlNotes())
                .flatMap(List::stream)
                .toList();
        List<GroupedNotes> notes = new ArrayList<>();
        selection.notes(equivalents.publicPorts()).stream()
                .distinct()
                .map(GroupedNotes::aboutProject)
                .forEach(notes::add);
        notes.addAll(GroupedNotes.of(
                ofServices,
                List.copyOf(project.model().mapping("services").entries().keySet())));
        passwordNote(warnings).map(GroupedNotes::aboutProject).ifPresent(notes::add);
        return notes;
    }

    private Optional<String> passwordNote(Diagnostics warnings) {
        List<String> hidden = PasswordVariables.literalNames(new PasswordVariables(project).find()).stream()
                .filter(name -> warnings.list().stream()
                        .noneMatch(warning -> warning.extras().contains(new UnhiddenPassword(name))))
                .toList();
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of("skep does not store or show " + Wording.list(hidden, 5) + ".");
    }

    private List<Resource> load(Adaptation adaptation, Diagnostics diagnostics) {
        Entries body = Entries.NONE
                .with("environment", Entries.NONE)
                .with("profiles", Values.texts(List.of()))
                .with("strict", Values.bool(false))
                .with("adapt", adaptation.toEntries())
                .overlaidWith(Entries.of(volumes.addTo(selection.attributes())));
        return new StackBlock()
                .resources(new EvaluatedBlock(
                        Address.of("stack", project.name()),
                        body,
                        new TreeMap<>(),
                        new TreeSet<>(),
                        ProjectLoader.COMMAND_LINE,
                        diagnostics,
                        project.files()));
    }
}
