package io.skep.cli.command.state;

import io.skep.cli.adopt.TakeoverReport;
import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.TopologyInstallation;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.takeover.HostLogin;
import io.skep.cli.takeover.NodeMatch;
import io.skep.cli.takeover.PendingFiles;
import io.skep.cli.takeover.SkepSettings;
import io.skep.cli.takeover.SwarmFiles;
import io.skep.cli.takeover.SwarmSearch;
import io.skep.cli.takeover.TakeoverNotes;
import io.skep.cli.takeover.VmHostBlocks;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.source.ModuleLock;
import io.skep.plans.core.plan.StoredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.ProviderType;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.provider.terraform.TakenObjects;
import io.skep.plans.provider.terraform.TakeoverRecord;
import io.skep.plans.provider.terraform.TerraformDirectory;
import io.skep.plans.provider.terraform.TerraformState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.adopt.LiveSwarm;
import io.skep.swarm.cluster.adopt.SwarmMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Implements {@code skep adopt -terraform}, which takes over a Terraform state and the swarm that runs on its VMs.
 *
 * <p>It works in three phases: it reads everything, writes the topology's files, and finally writes skep's state. A
 * failure before the last phase undoes the files. If the process is killed, the next run undoes them.
 *
 * @param managers addresses at which to look for the swarm, besides those of the state's VMs
 * @param matches the user's choice of machine for a node, by its hostname or ID
 */
record TakeoverWorkflow(
        CommandSession session,
        String outputFile,
        HostLogin login,
        List<String> managers,
        Map<String, String> matches) {

    private static final int MAX_LISTED = 5;
    private static final List<String> LOCK_FILES = List.of(".terraform.lock.hcl", ModuleLock.FILE);

    /** Takes over the state in a directory, in a file or, for {@code -}, on standard input. */
    ExitCode run(String location) throws InterruptedException {
        SkepCommand skep = session.skep();
        TerraformDirectory terraform =
                new TerraformDirectory(skep.directory(), skep.workspace().name());
        terraform.requireSameWorkspace(skep.context().environment());
        TerraformState source = read(location, terraform);
        terraform.requireCurrent(source);
        if (!source.withSecrets().isEmpty()
                && !BackendConfig.current(skep, session.variableInputs())
                        .encryption()
                        .isEnabled()) {
            return refuse(List.of(ProviderType.encryptionRequired(Wording.list(source.withSecrets(), MAX_LISTED))));
        }
        try (PendingFiles files = new PendingFiles(skep.directory(), session.dataDirectory())) {
            Run run = new Run(source, files);
            try {
                return run.takeOver(terraform);
            } finally {
                if (!run.hasBegunStoring) {
                    files.abandon();
                }
            }
        }
    }

    private TerraformState read(String location, TerraformDirectory terraform) {
        if (location.equals("-")) {
            try {
                return TerraformState.parse(
                        UserFiles.decode(
                                UserFiles.readStored(session.skep().context().in())),
                        "Standard input");
            } catch (IOException e) {
                throw new UserError("Cannot read standard input: " + UserFiles.reason(e) + ".", e);
            }
        }
        Path path = new LocalPaths(terraform.directory()).resolve(location).normalize();
        if (!Files.isDirectory(path)) {
            return TerraformDirectory.read(path);
        }
        TerraformDirectory owner = new TerraformDirectory(path, terraform.workspace());
        owner.requireSameWorkspace(session.skep().context().environment());
        TerraformState state = owner.localState();
        owner.requireCurrent(state);
        return state;
    }

    private ExitCode refuse(List<Diagnostic> errors) {
        session.reporter().diagnostics(errors, Sources.NONE);
        return ExitCode.FAILED;
    }

    private String ask(SwarmMember node, String reason, List<String> choices) {
        UserError undecided = new UserError(
                "Cannot tell which machine the node " + node.hostname() + " runs on. " + reason,
                NextStep.manual("Add -match=" + node.hostname() + "=CHOICE, with one of: " + String.join(", ", choices)
                        + ". \"" + NodeMatch.GENERIC + "\" is a machine that skep does not create, and \""
                        + NodeMatch.SKIP + "\" leaves the node out."));
        if (!session.output().canPrompt()) {
            throw undecided;
        }
        CommandContext context = session.skep().context();
        context.out().println("\nWhich machine does the node " + node.hostname() + " run on? " + reason);
        for (int index = 0; index < choices.size(); index++) {
            context.out().println("  " + (index + 1) + ". " + choices.get(index));
        }
        String answer = ConfirmationPrompt.readAnswer(context).orElse("");
        return choices.stream()
                .filter(choice -> answer.equals(choice) || answer.equals(Integer.toString(choices.indexOf(choice) + 1)))
                .findFirst()
                .orElseThrow(() -> undecided);
    }

    /** One takeover, with what it collects for its report. */
    private final class Run {
        private final TerraformState source;
        private final PendingFiles files;
        private final TakeoverReport report = new TakeoverReport();
        private final List<Diagnostic> warnings = new ArrayList<>();
        private boolean isNewTopology;
        private boolean hasBegunStoring;

        Run(TerraformState source, PendingFiles files) {
            this.source = source;
            this.files = files;
        }

        ExitCode takeOver(TerraformDirectory terraform) throws InterruptedException {
            SkepCommand skep = session.skep();
            SkepSettings settings = SkepSettings.of(
                    terraform,
                    source,
                    new TopologyFiles(skep.context().components().get().blocks(), new ArrayList<>(), new Diagnostics())
                            .readIfPresent(skep.directory()));
            settings.edits().forEach((name, text) -> files.write(name, text));
            // Show these first, because they explain why opening the state may fail.
            settings.notes().forEach(session.reporter()::hint);
            isNewTopology = settings.isNewTopology();

            LoadedTopology first = session.readTopology();
            if (first.topology().isEmpty() && first.reader().unsetVariables().isEmpty()) {
                install();
            }
            return session.underLock("adopt", () -> session.withTopology(this::takeOver));
        }

        /** Does what {@code skep init} does. The lock files stay, even if the takeover fails. */
        private void install() {
            Path directory = session.skep().directory();
            Map<String, Long> modified = new TreeMap<>();
            LOCK_FILES.forEach(
                    name -> modified.put(name, directory.resolve(name).toFile().lastModified()));
            TopologyInstallation.run(session.skep(), session.skep().context().err()::println);
            modified.entrySet()
                    .removeIf(file -> file.getValue()
                            == directory.resolve(file.getKey()).toFile().lastModified());
            report.addNotes(modified.keySet().stream()
                    .map(name -> name + " now pins what skep installed.")
                    .toList());
        }

        private ExitCode takeOver(Topology topology, LoadedTopology loaded) throws InterruptedException {
            Optional<State> stored = session.store().load();
            State before = stored.orElseGet(() -> State.empty(UUID.randomUUID().toString(), topology.name()));
            before.ownership(topology.name()); // Fails if the state belongs to another topology.
            Optional<TakeoverRecord> earlier =
                    TakeoverRecord.read(session.dataDirectory(), before).filter(record -> record.isOf(source));
            if (earlier.isPresent() && earlier.get().serial() > source.serial()) {
                throw new UserError("The Terraform state is stale: it has serial " + source.serial()
                        + ", and skep has taken over serial " + earlier.get().serial() + " already.");
            }
            boolean isNew = earlier.isEmpty() || earlier.get().serial() < source.serial();
            TakenObjects objects = new TakenObjects(source, session.skep().providers());
            if (isNewTopology) {
                objects.requireNoUnrelatedResources(before, topology);
            }
            State drafted = isNew ? objects.draft(before, topology, earlier) : before;
            DraftPlan plan = DraftPlan.of(session, topology, loaded, drafted);
            State moved = StoredValues.afterMoves(plan.result().topology(), drafted, session.types());
            List<Diagnostic> errors = unreadable(moved, plan);
            if (!errors.isEmpty()) {
                return refuse(errors);
            }
            State after = isNew ? objects.settle(moved, plan.result(), plan.observed()) : before;
            session.backend().requireCanStore(after);
            TakeoverNotes notes = new TakeoverNotes(
                    plan.result(), loaded.files(), session.skep().directory());
            warnings.addAll(notes.differences(moved, plan.observed()));
            adoptSwarm(plan, loaded, after, moved);
            report.addBlocksWithoutVms(notes.blocksWithoutVms());
            files.begin();
            hasBegunStoring = true;
            if (isNew) {
                State current = stored.orElseGet(() -> session.store().create(topology.name(), before.lineage()));
                session.store().replace(current, after);
                TakeoverRecord.of(source, after).write(session.dataDirectory());
            }
            files.finish();
            session.reporter().diagnostics(warnings, loaded.sources());
            SkepCommand skep = session.skep();
            String summary = report.text(source, isNew, files.written(), notes.buildSteps(), skep.invocation());
            skep.context().out().println(summary);
            return ExitCode.SUCCESS;
        }

        /** Without the provider's answer, nothing tells which of an object's values are secrets. */
        private List<Diagnostic> unreadable(State draft, DraftPlan plan) {
            List<Address> taken = TakenObjects.addressesIn(draft);
            List<Diagnostic> errors = plan.result().diagnostics().list().stream()
                    .filter(DiagnosticKind.ENCRYPTION_REQUIRED::matches)
                    .limit(1)
                    .collect(Collectors.toCollection(ArrayList::new));
            Map<Observed.Unreachable, List<Address>> byReason = new LinkedHashMap<>();
            for (Address address : taken) {
                if (plan.observed().get(address) instanceof Observed.Unreachable unreachable) {
                    byReason.computeIfAbsent(unreachable, _ -> new ArrayList<>())
                            .add(address);
                }
            }
            byReason.forEach((failure, addresses) -> errors.add(Diagnostic.error(
                            "Cannot read the objects",
                            Wording.list(addresses, MAX_LISTED) + ": " + failure.reason() + ".")
                    .with(failure.nextSteps())));
            return errors;
        }

        private void adoptSwarm(DraftPlan plan, LoadedTopology loaded, State state, State draft)
                throws InterruptedException {
            Topology topology = plan.result().topology();
            Optional<Address> declared = AdoptWorkflow.firstOfSwarm(topology);
            if (declared.isPresent()) {
                report.addNotes(List.of("The topology describes a swarm already, with " + declared.get()
                        + " for one, so skep did not look for a swarm."));
                return;
            }
            if (topology.resources().keySet().stream().anyMatch(address -> address.is(Kinds.HOST))) {
                write(AdoptWorkflow.filesFor(session, topology, plan.reads(), state, loaded.files()));
                return;
            }
            State existing = state;
            for (Address address : TakenObjects.addressesIn(draft)) {
                if (!(plan.observed().get(address) instanceof Observed.Present)
                        || !topology.resources().containsKey(address)) {
                    existing = existing.without(address);
                }
            }
            searchSwarm(existing, loaded);
        }

        private void searchSwarm(State state, LoadedTopology loaded) throws InterruptedException {
            SwarmSearch search = new SwarmSearch(session.operationContext(loaded.resolver()), state, login);
            Optional<LiveSwarm> live = search.find(managers);
            if (live.isEmpty()) {
                search.noSwarmWarning().ifPresent(warnings::add);
                return;
            }
            VmHostBlocks blocks = new VmHostBlocks(
                    NodeMatch.of(live.get().members(), search, state, login, matches, TakeoverWorkflow.this::ask),
                    state,
                    login);
            Map<Address, Address> hosts = new HashMap<>();
            Map<Address, String> ids = new HashMap<>();
            blocks.hosts().forEach((host, match) -> {
                hosts.put(match.node().host().orElseThrow(), host);
                ids.put(
                        host,
                        match.resource()
                                .map(Address::toString)
                                .orElse(match.addresses().getFirst()));
            });
            blocks.jump().ifPresent(jump -> ids.put(jump.host(), jump.vm().toString()));
            new GeneratedFiles(session.skep().directory()).requireAbsent(SwarmFiles.HOSTS);
            List<SourceFile> sources = new ArrayList<>(loaded.files());
            sources.addFirst(new SourceFile(SwarmFiles.HOSTS, blocks.text()));
            report.addMatches(blocks, ObjectAddress.vmsIn(state), search.engineSettings(blocks.hosts()));
            write(SwarmFiles.of(
                    live.get().withHosts(hosts),
                    ids,
                    state,
                    sources,
                    session.skep().context().redactor()));
        }

        private void write(SwarmFiles swarm) {
            GeneratedFiles generated = new GeneratedFiles(session.skep().directory());
            generated.requireAbsent(outputFile);
            if (!swarm.variables().isEmpty()) {
                generated.requireAbsent(SwarmFiles.VARIABLES);
                SwarmFiles.gitignore(generated.directory()).ifPresent(text -> files.write(SwarmFiles.GITIGNORE, text));
                files.writeSecret(SwarmFiles.VARIABLES, swarm.variablesText());
            }
            swarm.edits().forEach((name, text) -> files.write(name, text));
            files.write(outputFile, swarm.topology());
            report.addSwarm(swarm);
        }
    }
}
