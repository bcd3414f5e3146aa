package io.skep.cli.takeover;

import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.diff.Provisioners;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.local.Compression;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.terraform.TakenObjects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProviderWarnings;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a takeover tells the user about the Terraform configuration and its state. It quotes no value. */
public record TakeoverNotes(PlanResult planned, List<SourceFile> files, Path directory) {

    private static final int MAX_LISTED = 5;
    private static final int MAX_SCRIPT_BYTES = 1 << 20;
    private static final Pattern FILE_NAME =
            Pattern.compile("\"(\\$\\{path\\.module}/)?(?:\\$\\{path\\.root}/)?(\\w[\\w./-]*|\\./[\\w./-]+)\"");
    private static final Pattern USER_DATA =
            Pattern.compile("(?i).*(user[_.-]?data|custom_data|startup[_-]script|cloud_?init).*");

    /** Something that a script may do to a swarm, and the feature of skep that replaces it. */
    private record Task(Pattern script, String does, String replacement) {

        Task(String script, String does, String replacement) {
            this(Pattern.compile(script), does, replacement);
        }
    }

    private static final List<Task> TASKS = List.of(
            new Task(
                    "get\\.docker\\.com|docker-ce|install[^\\n]* docker", "installs Docker", "the host's engine block"),
            new Task("swarm\\s+(init|join)", "forms the swarm", "the host's swarm block"),
            new Task(
                    "swarm\\s+leave|node\\s+(rm|demote)|availability[ =]drain",
                    "removes a node",
                    "the drain that skep plans"),
            new Task("node\\s+update[^\\n]*--label", "labels nodes", "the labels of the host's swarm block"),
            new Task("stack\\s+deploy|(service|network|secret|config)\\s+create", "deploys", "the adopted blocks"));

    /** Returns a line for each provisioner, and for the user data of each block that touches Docker. */
    public List<String> buildSteps() {
        Stream<String> provisioners =
                planned.topology().directives().provisioners().stream().map(this::describe);
        Stream<String> userData = planned.topology().resources().values().stream()
                .filter(resource -> Kinds.isProviderResource(resource.address().kind()))
                .flatMap(resource -> describe(
                        userData("", planned.values().apply(resource.spec())).collect(Collectors.joining("\n")))
                        .map(text -> "The user data " + placeOf(resource) + " " + text + ".")
                        .stream());
        return Stream.concat(provisioners, userData).distinct().toList();
    }

    private String describe(Directives.Provisioner provisioner) {
        String purpose = describe(withScripts(provisioner.range()))
                .orElse("is replaced by host settings or a hook, if you still need it");
        return Provisioners.removalAdvice(provisioner)
                .map(advice -> "A provisioner of " + withoutKeys(provisioner.block()) + " " + purpose + ". " + advice)
                .orElse("The provisioner at " + provisioner.range() + " " + purpose + ".");
    }

    /** Returns a line for each block of VMs that has no instances. No node tells which role its VMs would have. */
    public List<String> blocksWithoutVms() {
        Set<Address> declared = planned.topology().resources().keySet();
        return planned.topology().directives().blocks().stream()
                .map(DeclaredBlock::address)
                .filter(ObjectAddress::isVm)
                .map(TakeoverNotes::withoutKeys)
                .distinct()
                .filter(block -> declared.stream().noneMatch(Address.parse(block)::includes))
                .map(block ->
                        block + " has no instances, so it got no host block, and its VMs would not join the swarm."
                                + " If they are to be nodes, write a host block for them before you add one.")
                .toList();
    }

    /**
     * Says where to edit a resource's user data. A downloaded module must not be edited, but usually takes the user
     * data from its caller.
     */
    private static String placeOf(Resource resource) {
        return resource.location().startsWith(ModuleCache.DIRECTORY + "/")
                ? "that the downloaded module gives " + withoutKeys(resource.address())
                : "at " + resource.location();
    }

    private static String withoutKeys(Address address) {
        return address.levels().stream().map(level -> level.block().toString()).collect(Collectors.joining("."));
    }

    private static Optional<String> describe(String script) {
        List<Task> tasks = TASKS.stream()
                .filter(task -> task.script.matcher(script).find())
                .toList();
        return tasks.isEmpty()
                ? Optional.empty()
                : Optional.of(tasks.stream().map(Task::does).collect(Collectors.joining(" and "))
                        + ". That is now the job of "
                        + tasks.stream().map(Task::replacement).collect(Collectors.joining(" and ")));
    }

    /** Returns the text of a provisioner, and of the files that it names. */
    private String withScripts(SourceRange range) {
        String provisioner = textAt(range);
        StringBuilder text = new StringBuilder(provisioner);
        Matcher name = FILE_NAME.matcher(provisioner);
        while (name.find()) {
            boolean isRelativeToModule = name.group(1) != null;
            Path base = isRelativeToModule ? directory.resolve(range.file()).resolveSibling("") : directory;
            Path file = base.resolve(name.group(2));
            if (Files.isRegularFile(file)) {
                text.append(readScript(file));
            }
        }
        return text.toString();
    }

    private static String readScript(Path file) {
        try (InputStream input = Files.newInputStream(file)) {
            return "\n" + UserFiles.decodeLeniently(input.readNBytes(MAX_SCRIPT_BYTES));
        } catch (IOException _) {
            return ""; // The report still lists the provisioner, only without what the script does.
        }
    }

    private String textAt(SourceRange range) {
        return files.stream()
                .filter(file -> file.name().equals(range.file()))
                .flatMap(file -> HclSyntax.parseHcl(file, new Diagnostics()).body().blocks().stream()
                        .flatMap(block -> block.body().blocks("provisioner").stream())
                        .filter(block -> block.range().contains(range))
                        .map(block -> file.text()
                                .substring(
                                        block.range().start().offset(),
                                        block.range().end().offset())))
                .findFirst()
                .orElse("");
    }

    private static Stream<String> userData(String path, Value value) {
        return switch (Values.revealed(value)) {
            case Entries(var entries) ->
                entries.entrySet().stream().flatMap(entry -> userData(path + "." + entry.getKey(), entry.getValue()));
            case Value.Items(var items) -> items.stream().flatMap(item -> userData(path, item));
            case Value.Text(String text) when USER_DATA.matcher(path).matches() -> Stream.of(text, decode(text));
            default -> Stream.empty();
        };
    }

    private static String decode(String text) {
        try {
            BufferedInputStream raw = new BufferedInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(text)));
            return UserFiles.decodeLeniently(
                    Compression.openGzip(raw).orElse(raw).readNBytes(MAX_SCRIPT_BYTES));
        } catch (IllegalArgumentException | IOException _) {
            return ""; // It is plain text.
        }
    }

    /**
     * Returns a warning for each way in which the state differs from the files or from what exists.
     *
     * @param draft the state with the objects as Terraform had them
     */
    public List<Diagnostic> differences(State draft, SortedMap<Address, Observed> observed) {
        List<Address> taken = TakenObjects.addressesIn(draft);
        Set<Address> declared = planned.topology().resources().keySet();
        List<Diagnostic> warnings = new ArrayList<>();
        warn(
                warnings,
                "Terraform state may be stale",
                taken.stream().filter(address -> observed.get(address) instanceof Observed.Absent),
                "These no longer exist, so the plan creates them again",
                "If a newer state exists, take that over before you apply. Also check the providers' account and region.");
        warn(
                warnings,
                "Terraform state is half applied",
                taken.stream()
                        .filter(address -> address.isDeposed()
                                || draft.resource(address)
                                        .flatMap(stored -> ProviderObject.in(stored.outputs()))
                                        .orElseThrow()
                                        .tainted()),
                "These are tainted or deposed, so the plan replaces or destroys them",
                "To keep a tainted object, run `tofu untaint` for it, and then this command again.");
        warn(
                warnings,
                "Terraform state is half applied or stale",
                declared.stream()
                        .filter(address -> Kinds.isProviderResource(address.kind())
                                && draft.resource(address).isEmpty()
                                && !planned.topology().directives().imports().containsKey(address)),
                "The files declare these, and the state lacks them, so the plan creates them",
                "Check that the state is the newest, and that skep gets the same -var and -var-file as Terraform.");
        warn(
                warnings,
                "Terraform state differs from the files",
                taken.stream()
                        .filter(address -> !address.isDeposed()
                                && !declared.contains(address)
                                && planned.topology().evaluation().isComplete()),
                "The state has these, and the files do not declare them, so the plan removes them",
                "Check that the files are the newest, and that skep gets the same -var and -var-file as Terraform.");
        warn(
                warnings,
                "Changes are pending",
                planned.plan().stream()
                        .flatMap(plan -> plan.changes().stream())
                        .filter(change -> change instanceof Change.Update
                                || (change instanceof Change.Replace replace
                                        && replace.cause() != Change.Cause.TAINTED))
                        .map(Change::address)
                        .filter(taken::contains),
                "These differ from the files, so the plan changes them",
                "Compare it with `tofu plan`.");
        planned.diagnostics().list().stream()
                .filter(Diagnostic::isError)
                .forEach(error -> warnings.add(ProviderWarnings.TERRAFORM_STATE_MISMATCH
                        .insteadOf(error)
                        .withHint("The plan is refused until this is resolved. "
                                + error.hint().orElse(""))));
        return warnings;
    }

    private static void warn(
            List<Diagnostic> warnings, String summary, Stream<Address> addresses, String detail, String hint) {
        List<Address> listed = addresses.toList();
        if (!listed.isEmpty()) {
            warnings.add(ProviderWarnings.TERRAFORM_STATE_MISMATCH
                    .about(listed, detail + ": " + Wording.list(listed, MAX_LISTED) + ".")
                    .withSummary(summary)
                    .withHint(hint));
        }
    }
}
