package io.skep.drivers.rules;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.rules.FileChanges.Touch;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.WrittenFile;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Protects the files that skep logs in with, if a provider's resource manages them. The usual case is a {@code
 * local_sensitive_file} that holds the SSH key.
 *
 * <ul>
 *   <li>The step that writes such a file comes before any work on the hosts. The step that removes it comes after that
 *       work.
 *   <li>A plan that changes or removes a file while a running machine still needs it gets a warning. It is refused if
 *       it would certainly lock skep out, or if the host was taken over from Terraform.
 * </ul>
 */
public final class LoginFiles implements OrderRule {
    /** Reads the login files. */
    public static final Survey<?> SURVEY = Survey.ofRefresh(OnDisk.class, LoginFiles::readFiles);

    private static final int MAX_LISTED = 3;
    private static final String KEY = "key";
    private static final String KNOWN_HOSTS = "known_hosts";
    private static final List<String> SETTINGS = List.of(KEY, "certificate", LocalPaths.EXTRA_KEYS, KNOWN_HOSTS);

    /**
     * The login files that exist on this machine. They are read because a provider may overwrite a file that is not in
     * the state.
     */
    private record OnDisk(LocalPaths paths, Map<Path, WrittenFile> files) {}

    /** What a plan does to a machine's login, from the least harm to the most. */
    private enum Harm {
        NONE,
        POSSIBLE,
        REFUSED
    }

    @Override
    public Stage stage() {
        return Stage.PROVIDERS;
    }

    private static Optional<OnDisk> readFiles(ReadContext context, SurveyScope scope) throws RemoteException {
        LocalPaths paths = new LocalPaths(context.directory());
        Map<Path, WrittenFile> files = new HashMap<>();
        if (!scope.desired().apply(Kinds.PROVIDER).isEmpty()) {
            for (Map.Entry<Address, Entries> host :
                    scope.desired().apply(Kinds.HOST).entrySet()) {
                List<Entries> hops = new ArrayList<>(declaredHops(host.getValue()));
                hops.add(context.outputs(host.getKey()));
                for (Path file : filesNamedBy(hops, SETTINGS, paths)) {
                    if (!files.containsKey(file) && Files.isRegularFile(file) && Files.isReadable(file)) {
                        files.put(file, read(file));
                    }
                }
            }
        }
        return Optional.of(new OnDisk(paths, files));
    }

    private static WrittenFile read(Path file) throws RemoteException {
        try {
            return new WrittenFile(
                    file, Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)), Optional.empty());
        } catch (IOException e) {
            throw new RemoteException("cannot read " + file + ": " + UserFiles.reason(e), false, e);
        }
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        // Without a refresh there is no survey, but the plan's own paths can still be compared with each other.
        OnDisk disk = context.survey(OnDisk.class).orElseGet(() -> new OnDisk(new LocalPaths(Path.of("")), Map.of()));
        FileChanges changes = FileChanges.in(graph, context, disk.paths());
        return changes.removals().isEmpty() && changes.writes().isEmpty()
                ? List.of()
                : new Run(graph, context, disk, changes).apply();
    }

    @Override
    public List<Diagnostic> explainFailure(PlanContext context) {
        return context.survey(OnDisk.class)
                .map(disk -> missingFiles(context, disk, _ -> true))
                .orElse(List.of());
    }

    /** Returns an error for each login file that an unreachable host needs, and that this plan has yet to write. */
    private static List<Diagnostic> missingFiles(PlanContext context, OnDisk disk, Predicate<Address> hosts) {
        Set<Path> needed = context.addresses(Kinds.HOST).stream()
                .filter(hosts)
                .filter(host -> context.observed(host.engine()) instanceof Observed.Unreachable)
                .flatMap(host -> Stream.concat(Stream.of(host), HostRoute.of(context, host).jumpHost().stream()))
                .flatMap(host -> filesNamedBy(HostRoute.of(context, host).hops(), SETTINGS, disk.paths()).stream())
                .filter(file -> !disk.files().containsKey(file))
                .collect(Collectors.toSet());
        List<Diagnostic> errors = new ArrayList<>();
        for (Address resource : context.providerResources()) {
            if (context.change(resource) instanceof Change.Create create) {
                WrittenFile.of(create.after(), disk.paths())
                        .filter(file -> needed.contains(file.path()))
                        .ifPresent(file -> errors.add(Diagnostic.error(
                                        "Login file is missing",
                                        "skep logs in with "
                                                + disk.paths()
                                                        .toPortable(file.path().toString())
                                                + ", which is not on this machine. " + context.describe(resource)
                                                + " writes it.")
                                .with(NextStep.skep("apply", "-target=" + resource))));
            }
        }
        return errors;
    }

    /** Returns the settings of a host's spec, and those of its jump blocks. */
    private static List<Entries> declaredHops(Entries spec) {
        Entries settings = HostSpec.Stored.of(spec).merged();
        List<Value> jumps =
                settings.get("jump") instanceof Value.Items(var items) ? items : List.of(settings.get("jump"));
        return Stream.concat(
                        Stream.of(settings),
                        jumps.stream().filter(Entries.class::isInstance).map(Entries.class::cast))
                .toList();
    }

    private static SortedSet<Path> filesNamedBy(List<Entries> hops, List<String> settings, LocalPaths paths) {
        return hops.stream()
                .flatMap(hop -> settings.stream().map(hop::get))
                .flatMap(OpaqueValues::texts)
                .map(paths::resolve)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ordering and the checks for one plan that writes or removes files. */
    private record Run(StepGraph graph, PlanContext context, OnDisk disk, FileChanges changes) {

        List<Diagnostic> apply() {
            SortedMap<Path, List<Address>> users = new TreeMap<>();
            SortedSet<Path> all = new TreeSet<>();
            for (Address host : context.addresses(Kinds.HOST)) {
                inUse(host, SETTINGS)
                        .forEach(file -> users.computeIfAbsent(file, _ -> new ArrayList<>())
                                .add(host));
                all.addAll(declared(host));
            }
            all.addAll(users.keySet());
            all.forEach(file -> changes.writeOf(file).ifPresent(this::writeFirst));
            List<Diagnostic> diagnostics = new ArrayList<>(missingFiles(context, disk, this::needsDrain));
            users.forEach((file, hosts) -> {
                changes.removalOf(file)
                        .filter(_ -> rewriteOf(file).isEmpty())
                        .ifPresent(removal -> hosts.forEach(host -> removeLast(removal, host)));
                check(file, hosts).ifPresent(diagnostics::add);
            });
            return diagnostics;
        }

        /** Such a node goes on serving even if skep cannot log in to it, so its VM must not change without a drain. */
        private boolean needsDrain(Address host) {
            return context.isStored(host.node())
                    && context.desiredAddresses(Kinds.HOST).contains(host)
                    && context.interruptsProvidedMachine(host);
        }

        /** Returns the files that the login to a host's present machine uses. */
        private SortedSet<Path> inUse(Address host, List<String> settings) {
            return context.isStored(host) || context.observed(host.engine()) instanceof Observed.Present
                    ? filesNamedBy(HostRoute.of(context, host).hops(), settings, disk.paths())
                    : new TreeSet<>();
        }

        private SortedSet<Path> declared(Address host) {
            return filesNamedBy(declaredHops(context.spec(host).orElse(Entries.NONE)), SETTINGS, disk.paths());
        }

        private void writeFirst(Touch write) {
            changes.removalOf(write.file().path()).ifPresent(removal -> graph.prefer(write.step(), removal.step()));
            graph.preferAll(
                    graph.steps().stream()
                            .filter(node ->
                                    !Kinds.isFromProvider(node.step().address().kind()))
                            .toList(),
                    write.step());
        }

        /** A file that depends on the host goes before it, but still after all that is done there. */
        private void removeLast(Touch removal, Address host) {
            List<Node> steps = graph.steps(host);
            Stream<Node> work = steps.isEmpty()
                    ? graph.steps().stream().filter(node -> node.step().target().equals(host))
                    : Stream.concat(graph.predecessors(steps.getFirst()).stream(), Stream.of(steps.getFirst()));
            work.filter(node -> !Kinds.isFromProvider(node.step().address().kind()))
                    .forEach(node -> graph.prefer(removal.step(), node));
        }

        /**
         * Returns the step that writes the file for good. With {@code create_before_destroy} there is none, because
         * destroying the old object then deletes the new file.
         */
        private Optional<Touch> rewriteOf(Path file) {
            return changes.writeOf(file)
                    .filter(write -> changes.removalOf(file).stream()
                            .allMatch(removal -> graph.comesAfter(write.step(), removal.step())));
        }

        /** Returns the file as the running machines know it. */
        private Optional<WrittenFile> former(Path file) {
            return changes.removalOf(file)
                    .map(Touch::file)
                    .or(() -> Optional.ofNullable(disk.files().get(file)))
                    .or(() -> changes.writeOf(file)
                            .flatMap(write -> WrittenFile.of(context.storedOutputs(write.resource()), disk.paths()))
                            .filter(stored -> stored.path().equals(file)));
        }

        private Optional<Diagnostic> check(Path file, List<Address> hosts) {
            Optional<Touch> touch = rewriteOf(file).or(() -> changes.removalOf(file));
            Optional<WrittenFile> former = former(file);
            if (touch.isEmpty() || former.isEmpty()) {
                return Optional.empty();
            }
            Map<Address, Harm> harms = new TreeMap<>();
            hosts.forEach(host -> harms.put(host, harm(former.get(), host)));
            harms.values().removeIf(Harm.NONE::equals);
            if (harms.isEmpty()) {
                return Optional.empty();
            }
            String name = disk.paths().toPortable(file.toString());
            Diagnostic error = Diagnostic.error(
                            "Login to running hosts would be lost",
                            "This plan " + (rewriteOf(file).isPresent() ? "rewrites " : "removes ") + name
                                    + ", the file of "
                                    + context.describe(touch.get().resource()) + ", while skep needs it to log in to "
                                    + Wording.list(harms.keySet(), MAX_LISTED) + ".")
                    .withHint(
                            inUse(hosts.getFirst(), List.of(KNOWN_HOSTS)).contains(file)
                                    ? "Keep the lines of the running machines in it. Or first give the hosts a host_key, or a known_hosts file that this plan leaves alone."
                                    : "Leave " + name
                                            + " as it is, and write the new key to a second file with a resource of its own. Switch the"
                                            + " hosts' key to that file in the plan that replaces their VMs, or once the machines admit it."
                                            + " Each old machine keeps its old login. Remove the first file afterward.");
            List<Address> concerned = Stream.concat(Stream.of(touch.get().resource()), harms.keySet().stream())
                    .toList();
            return Optional.of(
                    harms.containsValue(Harm.REFUSED)
                            ? error
                            : HostWarnings.LOGIN_FILE_CHANGED.insteadOf(error, concerned));
        }

        /** Judges what the change of a file does to the login to one host. */
        private Harm harm(WrittenFile former, Address host) {
            Optional<WrittenFile> next = rewriteOf(former.path()).map(Touch::file);
            boolean isKnownHosts = inUse(host, List.of(KNOWN_HOSTS)).contains(former.path());
            boolean stillWorks = next.isPresent()
                    && (next.get().hasContentOf(former) || (isKnownHosts && keepsLines(former, next.get(), host)));
            if (stillWorks || (next.isEmpty() && canDoWithout(former, host))) {
                return Harm.NONE;
            }

            Change change = context.change(host);
            boolean machineEnds = change.destroys();
            boolean onlySuccessorNeedsFile = machineEnds && next.isPresent() && !isUsedBeforeItEnds(host);
            if (change instanceof Change.Forget || onlySuccessorNeedsFile) {
                return Harm.NONE;
            }

            boolean contentIsUnknown = next.filter(WrittenFile::isUnknown).isPresent();
            if (isKnownHosts && contentIsUnknown && !machineEnds) {
                return Harm.POSSIBLE; // A list that grows with the hosts will probably have this one again.
            }
            // A machine that stays may already admit a key that exists, or may get the new key by an update.
            boolean cannotAdmitNewKey = change instanceof Change.NoOp && (next.isEmpty() || contentIsUnknown);
            boolean isLockedOut = isOnlyLogin(former.path(), host) && (machineEnds || cannotAdmitNewKey);
            return isLockedOut ? Harm.REFUSED : Harm.POSSIBLE;
        }

        /**
         * Returns whether skep logs in to a machine before deleting it: to drain its node, or to reach a host behind
         * it.
         */
        private boolean isUsedBeforeItEnds(Address host) {
            return context.isStored(host.node())
                    || context.addresses(Kinds.HOST).stream()
                            .anyMatch(other ->
                                    HostRoute.of(context, other).jumpHost().equals(Optional.of(host)));
        }

        /** Returns whether a host is done with a file by the time that it is removed. */
        private boolean canDoWithout(WrittenFile former, Address host) {
            Change change = context.change(host);
            if (change instanceof Change.Delete) {
                return true;
            }
            SortedSet<Path> declared = declared(host);
            if (declared.contains(former.path())) {
                return false;
            }
            if (change instanceof Change.Replace) {
                return !isUsedBeforeItEnds(host)
                        || graph.comesAfter(
                                changes.removalOf(former.path()).orElseThrow().step(),
                                graph.steps(host).getFirst());
            }
            return !inUse(host, List.of(KEY)).contains(former.path())
                    || declared.stream()
                            .flatMap(file -> changes.writeOf(file).stream())
                            .anyMatch(write -> write.file().hasContentOf(former));
        }

        /** Returns whether a known_hosts file keeps every line, except those that are plainly about other machines. */
        private boolean keepsLines(WrittenFile former, WrittenFile next, Address host) {
            if (former.content().isEmpty() || next.content().isEmpty()) {
                return false;
            }
            List<String> addresses = HostRoute.of(context, host).hops().stream()
                    .flatMap(hop -> OpaqueValues.texts(hop.get("address")))
                    .toList();
            Set<String> kept = next.content().get().lines().map(String::strip).collect(Collectors.toSet());
            return former.content()
                    .get()
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("|")
                            || line.startsWith("@cert-authority")
                            || Stream.of(line.split("[\\s,\\[\\]]")).anyMatch(addresses::contains))
                    .allMatch(kept::contains);
        }

        /** Returns whether the file is the only credential for the host, or for one of its jump hosts. */
        private boolean isOnlyLogin(Path file, Address host) {
            return HostRoute.of(context, host).hops().stream()
                    .filter(hop -> filesNamedBy(List.of(hop), List.of(KEY), disk.paths())
                            .contains(file))
                    .anyMatch(hop -> !hasOtherCredentials(hop));
        }

        private static boolean hasOtherCredentials(Entries hop) {
            return Stream.of(LocalPaths.EXTRA_KEYS, "agent", "password", "fallback_keys")
                    .anyMatch(setting -> !hop.get(setting).equals(Value.NOTHING));
        }
    }
}
