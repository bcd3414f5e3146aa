package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.model.Change;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses a plan in which Terraform would run a provisioner, because skep runs none. A provisioner that the plan would
 * not trigger is allowed.
 */
public final class Provisioners {
    private static final Pattern DOWNLOAD = Pattern.compile(Pattern.quote(ModuleCache.DIRECTORY) + "/[^/]+");

    private Provisioners() {}

    /** Returns an error for each provisioner that one of the changes would trigger. */
    public static List<Diagnostic> check(Directives directives, Collection<Change> changes) {
        Set<Diagnostic> errors = new LinkedHashSet<>();
        for (Directives.Provisioner provisioner : directives.provisioners()) {
            changes.stream()
                    .filter(change -> triggers(change, provisioner, directives))
                    .findFirst()
                    .ifPresent(change -> errors.add(refusal(provisioner, change)));
        }
        return List.copyOf(errors);
    }

    private static boolean triggers(Change change, Directives.Provisioner provisioner, Directives directives) {
        boolean isItsEvent =
                provisioner.atDestroy() ? change instanceof Change.Delete : change instanceof Change.Create;
        return (isItsEvent || change instanceof Change.Replace)
                && FormerAddresses.of(change.address(), directives).stream().anyMatch(provisioner.block()::includes);
    }

    private static Diagnostic refusal(Directives.Provisioner provisioner, Change change) {
        String event = provisioner.atDestroy() ? "destroyed." : "created.";
        String removal = removalAdvice(provisioner).map(advice -> " " + advice).orElse("");
        return Diagnostic.error(
                        "Unsupported Terraform feature",
                        "skep does not support provisioners, and this one would run when " + change.address() + " is "
                                + event,
                        provisioner.range())
                .withHint("Use a hook block, or a host setting such as file or package." + removal)
                .with(DiagnosticKind.PROVISIONER);
    }

    /** Returns how to get rid of a provisioner in a downloaded module, from which the user cannot delete it. */
    public static Optional<String> removalAdvice(Directives.Provisioner provisioner) {
        Matcher download = DOWNLOAD.matcher(provisioner.range().file());
        String module = provisioner.block().levels().stream()
                .filter(Address::isModule)
                .map(level -> level.block().toString())
                .collect(Collectors.joining("."));
        return download.lookingAt()
                ? Optional.of(module + " is downloaded, and may not be edited. Choose a version or an input that"
                        + " leaves out the provisioner. Or copy " + download.group()
                        + " into your repository, delete the"
                        + " provisioner there, and make the copy the source of the module block.")
                : Optional.empty();
    }
}
